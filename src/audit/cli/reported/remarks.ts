// What a person must know beside any result about their deployment: how it is now, what was guessed, and what was left out.
// Boundary: lines of text. The sentences are those of the page.
import { ruleVersionsOf, unsimulatedIn } from '../../verdict/index.ts';
import type { Assumption, Audit, AuditVerdict } from '../../verdict/index.ts';
import type { IgnoredFact } from '../../read/index.ts';
import type { CommandStep } from '../../findings/types.ts';
import { yours } from '../../texts/en/panel.ts';
import { allowedFor } from './answers.ts';
import type { ReportedDeployment } from './read.ts';

const MAX_LISTED_LINES = 5;
const MAX_LISTED_NAMES = 6;

export const isTroubledNow = ({ type }: AuditVerdict): boolean =>
  type === 'downNow' ||
  type === 'failingOver' ||
  type === 'reportedDown' ||
  type === 'unreached' ||
  type === 'twoMasters';

/**
 * Returns the remarks to print beside a result: present trouble, guesses and unread lines. `isVersionSet`
 * means that an option gives the run a version, so the text's own is not named.
 */
export function remarksOn(
  reported: ReportedDeployment,
  audit: Audit,
  isVersionSet = false,
): readonly string[] {
  const { model, verdict, deciding } = audit;
  const { title, line } = yours.verdict(audit);
  const unread = unreadLines(reported);
  const open = model.assumptions.filter(({ isAnswered }) => !isAnswered);
  const guesses = open.filter(({ isGuess }) => isGuess);
  // No verdict depends on these, but every time does.
  const timeouts = open.filter(
    ({ key, input }) =>
      key === 'cluster-node-timeout' ||
      key === 'down-after-milliseconds' ||
      (input.type === 'version' && !isVersionSet),
  );
  const { managed } = model.topology;
  const { stopped } = model;
  const missing = unsimulatedIn(audit).filter(({ what }) => what !== 'managed');
  const rules = [
    ...(isVersionSet ? [] : [yours.rules(ruleVersionsOf(model))]),
    ...model.assumptions.flatMap(aboutRules),
  ];
  return [
    ...(isTroubledNow(verdict) || verdict.type === 'unexplained' ? [`${title}. ${line}`] : []),
    ...(stopped.length > 0 ? [`Down from the start: ${stopped.join(', ')}`] : []),
    ...(missing.length > 0 ? [yours.unsimulated(missing)] : []),
    ...(managed ? [`The result does not apply: ${managed} fails over by rules of its own.`] : []),
    ...[...new Set([...guesses, ...deciding, ...timeouts])].map(
      (one) => `${one.isGuess ? 'Guessed' : 'Assumed'}: ${yours.assumption(one)} ${howToSettle(one)}`,
    ),
    ...reported.refused.map((refusal) => `The server refused ${refusal}`),
    ...unread.slice(0, MAX_LISTED_LINES),
    ...(unread.length > MAX_LISTED_LINES
      ? [`${unread.length - MAX_LISTED_LINES} more lines are left out`]
      : []),
    ...ignoredInShort(model.ignored).map((facts) => `Ignored. ${facts}`),
    ...(rules.length > 0 ? [rules.join(' ')] : []),
  ];
}

const aboutRules = (one: Assumption): readonly string[] =>
  one.key === 'release' ? [yours.assumption(one)] : [];

export function printStep({ on, address, mayBeDead, argv }: CommandStep): string {
  const line = argv.map((word) => word || '""').join(' ');
  if (on === null) return line.startsWith('SENTINEL SET') ? `${line} (on every sentinel)` : line;
  return `${line} (on ${on}${address ? `, ${address}` : ''}${mayBeDead ? ', if it answers' : ''})`;
}

function howToSettle(assumption: Assumption): string {
  const { key, ask, input } = assumption;
  const value = input.type === 'servers' ? 'NAME,…' : 'VALUE';
  const ways = [
    ...(ask ? [`add the output of ${printStep(ask)}`] : []),
    ...(allowedFor(assumption) ? [`use --assume ${key}=${value}`] : []),
  ];
  return ways.length > 0 ? `To settle it, ${ways.join(', or ')}` : '';
}

const unreadLines = (reported: ReportedDeployment): readonly string[] =>
  reported.model.topology.unread.map(
    ({ line, why }) => `${reported.placeOf(line)} is left out: ${yours.why[why]}`,
  );

/** Describes the ignored facts, with the first few names of each kind. */
export function ignoredInShort(ignored: readonly IgnoredFact[]): readonly string[] {
  return [...new Set(ignored.map(({ what }) => what))].flatMap((kind) => {
    const facts = ignored.filter(({ what }) => what === kind);
    const more = facts.length > MAX_LISTED_NAMES ? ` and ${facts.length - MAX_LISTED_NAMES} more` : '';
    return yours.ignored(facts.slice(0, MAX_LISTED_NAMES)).map((line) => line + more);
  });
}
