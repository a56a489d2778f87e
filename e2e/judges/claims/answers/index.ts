// The judge of "the page answers what I just did". It reads the headline as a person does, by its words.
// Boundary: the claims of single kinds of sentence are with the other judges.
import type { Catalogue } from '../../../../src/i18n';
import { catalogue as en } from '../../../../src/i18n/en';
import { catalogue as ko } from '../../../../src/i18n/ko';
import { sentenceOf } from '../../../../src/story/sentence';
import type { Sentence } from '../../../../src/story/sentence';
import type { FollowableRun } from '../../runs/keyRun';
import type { Made, Walk } from '../../runs/menuWalk';
import type { Screen } from '../../runs/screens';
import type { ClaimJudge, Statement } from '../claim';
import { firstFalse } from '../headlines/truth';
import type { Clauses } from '../headlines/truth';
import {
  commandClauses,
  languageClauses,
  movedKeyClauses,
  outageClauses,
  pressClauses,
  toneClauses,
} from './clauses';
import type { Before, Evidence } from './clauses';
import { mentions, namesTyped } from './topics';
import { commandEndOf, hasEnded, hasServiceChanged, isEvent, mastersOf } from './truth';
import type { PagePress } from './typing';

const kinds = ['command', 'action', 'older', 'moved', 'tone', 'outage', 'languages'] as const;
type ClausesByKind = Partial<Record<(typeof kinds)[number], Clauses>>;

/** What the judge remembers from one screen to the next. */
interface Memory {
  /** The headlines that have answered typed commands, each with the latest such press. */
  readonly replies: Map<string, PagePress>;
  press?: PagePress;
  /** The last screen before `press`. */
  before: Before;
  latest: Before;
}

/** Returns the key that the page follows after these presses: the first key of the last line that has one. */
export const followedAfter = (presses: readonly PagePress[]): string | null =>
  presses.flatMap(({ typed }) => typed?.keys[0] ?? []).at(-1) ?? null;

const wholeText = ({ headline, line }: Sentence): string => `${headline} / ${line}`;

function evidenceOf(press: Made<PagePress>, sentence: Sentence, { run }: Screen, memory: Memory): Evidence {
  const { before, latest } = memory;
  const { simulation } = run;
  const { headline } = sentence;
  const text = wholeText(sentence);
  const notes = run.notes.slice(before.noteCount);
  const hasEvent = notes.some(isEvent) || hasServiceChanged(press.at, simulation);
  const hasExpired =
    /expired|evicted/.test(headline) &&
    [...before.masters.keys()].some((key) => !latest.masters.has(key) && mentions(headline, key));
  return { press, before, headline, text, notes, simulation, isOvertaken: hasEvent || hasExpired };
}

/** Returns the clauses on the answer to the last of these presses. There are none until it has finished. */
function answerClauses(
  presses: readonly Made<PagePress>[],
  sentence: Sentence,
  screen: Screen,
  memory: Memory,
): ClausesByKind {
  const press = presses.at(-1);
  if (!press || screen.run.simulation.now === press.at) return {};
  const seen = evidenceOf(press, sentence, screen, memory);
  const { headline, notes, simulation } = seen;
  const { typed } = press;
  const end = typed && commandEndOf(typed, notes, simulation);
  if (typed ? !end : !hasEnded(press, notes)) return {};
  const isAnswer = typed !== undefined && namesTyped(headline, typed);
  if (isAnswer && !seen.isOvertaken && !/expired|evicted/.test(headline)) memory.replies.set(headline, press);
  const answered = memory.replies.get(headline) ?? press;
  const older = { [`it is not the answer to the older ${answered.text}`]: answered === press || isAnswer };
  if (typed && end)
    return {
      older,
      command: commandClauses(typed, end, seen),
      tone: toneClauses(end, screen, sentence.tone, seen),
    };
  const isRepeat = press.text === presses.at(-2)?.text;
  return { older, action: pressClauses(seen, isRepeat), moved: movedKeyClauses(seen) };
}

/** Returns the presses whose first action is in a timeline of this length. */
function pressesWithin(length: number, { presses }: Walk<PagePress>): readonly Made<PagePress>[] {
  let sent = 0;
  return presses.filter(({ actions }) => (sent += actions.length) - actions.length < length);
}

/**
 * Returns the judge of one walk. It must see the screens of a `followable` run of the walk's plan, in order.
 * It writes the English headline of each instant into `headlines`.
 */
export function answerJudge(walk: Walk<PagePress>, headlines = new Map<number, string>()): ClaimJudge {
  const start: Before = { noteCount: 0, text: '', masters: new Map() };
  const memory: Memory = { replies: new Map(), before: start, latest: start };
  function statements(screen: Screen): Statement[] {
    const { simulation, timeline, notes, viewOf } = screen.run as FollowableRun;
    const presses = pressesWithin(timeline.length, walk);
    const press = presses.at(-1);
    const key = followedAfter(presses);
    const options = { keyView: key === null ? null : viewOf(key), mode: 'figure' } as const;
    const say = (words: Catalogue) => sentenceOf(screen.look, words, options);
    const sentence = say(en);
    const text = wholeText(sentence);
    const keys = new Set(presses.flatMap(({ typed }) => typed?.keys ?? []));
    headlines.set(simulation.now, sentence.headline);
    if (press !== memory.press) memory.before = memory.latest;
    memory.press = press;
    memory.latest = { noteCount: notes.length, text, masters: mastersOf(keys, simulation) };
    const said: ClausesByKind = {
      ...answerClauses(presses, sentence, screen, memory),
      outage: outageClauses(sentence, simulation),
      languages: languageClauses([text, wholeText(say(ko))]),
    };
    return Object.entries(said).map(([kind, clauses]) => ({
      kind,
      text: (words) => `${press?.text ?? ''} → ${wholeText(say(words))}`,
      check: () => firstFalse(clauses),
    }));
  }
  return {
    name: 'answers',
    deployments: ['standalone', 'replication', 'sentinel', 'cluster'],
    kinds,
    statements,
  };
}
