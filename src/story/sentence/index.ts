// The sentence above the picture: a short headline, and a line below it. The page, figures and judges all get
// it from here. Pure.
import type { Catalogue } from '../../i18n/index.ts';
import { sentences } from '../../i18n/formatting/sentences.ts';
import type { Fact, SentenceOptions } from '../facts/fact.ts';
import { findCommand, rankFacts } from '../facts/table.ts';
import type { RunFacts } from '../state/facts.ts';
import { nodesSubject } from '../subjects/shared.ts';
import type { Headline } from '../subjects/shared.ts';
import type { Subject } from '../subjects/subject.ts';
import { compose, isAboutLoss } from './compose.ts';
import type { Composition } from './compose.ts';
import { isAnsweredByLoss, topicAnswerOf } from './topicAnswer.ts';
import { describeFact } from './words.ts';
import type { FactWords } from './words.ts';

export interface Sentence extends Headline, Composition {
  /** The text to show alone where only one has room. Set if a detail is more than an extra. */
  readonly essential?: string;
}

type Detail = Composition['details'][number] & FactWords;

/** What fits two lines on a phone, in Latin letters. A Hangul syllable is as wide as two. */
const MAX_LINE_WIDTH = 94;
/** A phone gives a third line to a sentence with essential details. */
const MAX_LONG_LINE_WIDTH = 128;

const widthOf = (line: string): number => line.replaceAll(/[가-힣]/g, '..').length;
const isEssential = ({ role }: Detail): boolean => role !== 'extra';
const asDetail = ({ aside, headline }: FactWords): string => aside ?? `${headline}.`;
const asShortDetail = (detail: FactWords): string => detail.shortAside ?? asDetail(detail);

/** Joins an explanation and its details. One that ends with a server's reply has no full stop of its own. */
const followedBy = (explanation: string, ...details: readonly (string | false)[]): string =>
  sentences(details.some(Boolean) ? explanation.replace(/[^.!?…]$/, '$&.') : explanation, ...details);

/**
 * Returns the fullest line that fits. It begins with the lead's explanation, which gives way to a detail, but
 * not to an extra. Beside a loss it is the brief one, which does not claim that all is well.
 */
function lineOf({ line, brief = line }: FactWords, details: readonly Detail[]): string {
  const [first, ...others] = details;
  if (!first) return line;
  const needed = details.filter(isEssential);
  const full = details.some(isAboutLoss) ? brief : line;
  const room = needed.length > 0 ? MAX_LONG_LINE_WIDTH : MAX_LINE_WIDTH;
  // A lead without an explanation leaves the room to that of the situation.
  const borrowed = line === '' && first.kind === 'situation' && (first.brief ?? first.line);
  const lines = [
    followedBy(full, asDetail(first), borrowed, ...others.map(asDetail)),
    followedBy(brief, ...details.map(asDetail)),
    followedBy(brief, ...needed.map(asDetail)),
    followedBy(brief, ...needed.map(asShortDetail)),
  ];
  return lines.find((each) => widthOf(each) <= room) ?? (sentences(...needed.map(asShortDetail)) || full);
}

/** Returns what the picture emphasises: the lead's subject, with the nodes, key and message of the others. */
function joinSubjects(lead: Subject, others: readonly Subject[]): Subject {
  if (lead.nodes.length === 0 && others[0])
    return joinSubjects({ ...others[0], ...lead, nodes: others[0].nodes }, others.slice(1));
  const nodes = nodesSubject(lead.nodes, ...others.map((subject) => subject.nodes));
  const key = others.find((subject) => subject.key !== undefined)?.key;
  const message = others.find((subject) => subject.message === 'request')?.message;
  return { ...(key !== undefined && { key }), ...(message && { message }), ...lead, ...nodes };
}

export function sentenceOf(facts: RunFacts, words: Catalogue, options: SentenceOptions): Sentence {
  const describe = (fact: Fact): FactWords => describeFact(fact, facts, words, options);
  // A comparison may show nothing but the headline.
  const composition = compose(rankFacts(facts, options), (first) =>
    options.mode === 'comparison' ? first?.kind !== 'limit' : isAnsweredByLoss(first, facts),
  );
  const lead = describe(composition.lead);
  const details = composition.details.map((fact) => ({ ...fact, ...describe(fact) }));
  const essential = details.filter(isEssential);
  // The picture also shows the command that the field has just answered.
  const command = options.mode === 'playground' && findCommand(facts, { ...options, mode: 'figure' });
  const shown = command ? [describe({ kind: 'command', data: command.data }), ...details] : details;
  return {
    ...composition,
    headline: topicAnswerOf(composition.lead, facts, words.topics.answers) ?? lead.headline,
    line: lineOf(lead, details),
    tone: lead.tone === 'agreed' && details.some(isAboutLoss) ? 'failed' : lead.tone,
    subject: joinSubjects(
      lead.subject,
      shown.map(({ subject }) => subject),
    ),
    ...(essential.length > 0 && {
      essential: sentences(`${lead.headline}.`, ...essential.map(asShortDetail)),
    }),
  };
}
