// The outcome of an action that needs no explanation. Its sentence is the story's own for the action, and says
// that the service goes on. Pure.
import type { Catalogue } from '../../../i18n/index.ts';
import type { ChapterSummary } from '../../../i18n/texts/story/chapters.ts';
import { chapterText } from '../../chapters/text.ts';
import { findHinderedServer } from '../../situations/anyDeployment/outage.ts';
import { situationOf } from '../../situations/index.ts';
import type { Headline } from '../../subjects/shared.ts';
import { nodesSubject } from '../../subjects/shared.ts';
import type { RunFacts } from '../../state/facts.ts';
import { isAllServed, isUp } from '../../state/run.ts';
import type { Note } from '../../state/run.ts';
import { serviceLine } from './serviceLine.ts';
import type { OutcomeBase, OutcomeFinder } from '../../history/outcomeShapes.ts';

export interface GeneralOutcome extends OutcomeBase {
  readonly kind: 'general';
  readonly note: Note;
}

/**
 * How long after a disk stall ends, or a server is added, events still count as part of that action. The
 * server may be working off its queue, or applying its settings.
 */
const AFTERMATH_US = 1_000_000;

/** Whether the situation already describes what the action has done. */
function isDescribedBySituation(note: Note, facts: RunFacts): boolean {
  const { phase, data } = situationOf(facts);
  switch (note.type) {
    case 'chaosChanged':
    case 'diskStalled':
      return false;
    case 'added':
      // The situation tells of a hindered server or a stopped sentinel before a new one.
      return (
        (isAllServed(facts) && !findHinderedServer(facts) && facts.sentinels.every(isUp)) ||
        facts.run.config.lab === true
      );
    case 'linkChanged':
      return phase === 'lagging' || data.type === 'staleRead';
    default:
      return phase !== 'calm' || facts.atRisk > 0;
  }
}

export const findGeneralOutcome: OutcomeFinder<GeneralOutcome> = ({ note }, facts) => {
  if (isDescribedBySituation(note, facts)) return null;
  if (note.type !== 'diskStalled' && note.type !== 'added') return { kind: 'general', note };
  const stall = note.type === 'diskStalled' ? note.stall : 0;
  return { kind: 'general', note, through: { n: note.n, at: note.at + stall + AFTERMATH_US } };
};

/** Returns the title of an action's chapter as a headline. The subject is the nodes that the title names. */
export function actionText(
  note: Note,
  facts: RunFacts,
  words: Catalogue,
): Pick<Headline, 'headline' | 'subject'> {
  const summary: ChapterSummary =
    note.type === 'added' ? { type: 'added', node: note.process } : { type: 'did', outcome: null };
  const { title } = chapterText({ key: '', at: note.at, notes: [note], summary }, words);
  const isNode = (word: string): boolean =>
    [...facts.nodes, ...facts.sentinels].some(({ name }) => name === word);
  return { headline: title, subject: nodesSubject(title.split(/[^\w-]+/).filter(isNode)) };
}

export function describeGeneralOutcome(
  { note }: GeneralOutcome,
  facts: RunFacts,
  words: Catalogue,
): Headline {
  return note.type === 'chaosChanged'
    ? { ...words.actionOutcomes.chaos(note.rate), subject: nodesSubject(), tone: 'ink' }
    : { ...actionText(note, facts, words), ...serviceLine(facts, words), tone: 'ink' };
}
