// Finds what came of a job: a run of redis-cli --cluster, from a menu, a drag or a terminal, or an atomic slot
// migration. Pure.
// Boundary: the situations describe a move while it goes on, and a cluster that was created or converted.
import { isAction, isProcessOrLinkLoss } from '../../../engine/actions/notes.ts';
import type { JobRefusal, SlotTransfer } from '../../../i18n/texts/story/actionOutcomes.ts';
import { OPERATOR } from '../../../i18n/formatting/wire.ts';
import { MAKE_CLUSTER, SCALE_IN } from '../../../runs/timeline/growth.ts';
import type { KeyView } from '../../../worker/key/keyView.ts';
import { situationOf } from '../../situations/index.ts';
import { wordsOf } from '../../commands/commands.ts';
import { keyText } from '../../commands/text.ts';
import { isPromotion } from '../../state/facts.ts';
import type { RunFacts } from '../../state/facts.ts';
import { isUp, namesOf } from '../../state/run.ts';
import type { Note } from '../../state/run.ts';
import { isRemedyPending } from './loadOutcome.ts';
import { UNTIL_NOW } from '../../history/outcomeShapes.ts';
import type { OutcomeBase, OutcomeFinder } from '../../history/outcomeShapes.ts';
import { resultsOf } from '../../history/history.ts';

type JobEnd = Extract<Note, { readonly type: 'operatorDone' }>;

type JobResult =
  | { readonly result: 'running' }
  | { readonly result: 'joining'; readonly node: string; readonly master: string }
  | (SlotTransfer & {
      readonly result: 'moved';
      /** The user's keys that have moved, or null if there is nothing to say about them. */
      readonly keys: readonly string[] | null;
      /** The master that a scale-in has removed from the cluster, or null. */
      readonly removed: string | null;
    })
  /** A rebalance has moved nothing. It has left out the masters in `skipped`, which have no slots. */
  | { readonly result: 'balanced'; readonly skipped: readonly string[] }
  | { readonly result: 'finished'; readonly tool: string }
  | {
      readonly result: 'failed';
      readonly tool: string;
      readonly why: JobRefusal | null;
      readonly node: string;
      /** The error that redis-cli printed last, or ''. */
      readonly error: string;
    }
  | { readonly result: 'stopped' };

export type JobOutcome = OutcomeBase & JobResult & { readonly kind: 'job'; readonly start: Note };

/** How long after the handover of an atomic migration its source may still hold back writes. */
const HANDOVER_PAUSE_US = 200_000;

const refusals: readonly (readonly [JobRefusal, RegExp])[] = [
  ['notEmpty', /Node (\S+) is not empty/],
  ['unreachable', /Could not connect to \w+ at (\S+):/],
  ['tooFewNodes', /At least \d+ nodes are required/],
  ['needsReplicas', /NOREPLICAS/],
  ['unhealthy', /Please fix your cluster problems/],
];

/** Matches the line in which redis-cli passes on a server's error during a move. */
const MOVE_ERROR = /^clusterManagerMoveSlot failed: (?!\(null\))(.+)/;

/**
 * Returns the subcommand of redis-cli --cluster, or the name of one of Hashslot's own operator commands, such
 * as `scale-out`.
 */
const jobNameOf = (words: readonly string[]): string => words[words.indexOf('--cluster') + 1] ?? '';

const toolOf = (words: readonly string[]): string =>
  words.includes('--cluster') ? `--cluster ${jobNameOf(words)}` : jobNameOf(words);

/** Returns the name of the server that a word of a command line means, by name, address or ID. */
const serverMeantBy = (word: string | undefined, { nodes }: RunFacts): string | undefined =>
  nodes.find(({ name, address, id }) => [name, address, id].includes(word ?? ''))?.name;

/**
 * Returns the user's keys that have moved to another master since the note. If none has, it returns null
 * instead of an empty list where "no key moved" could mislead: some keys are not tracked, or a key moved
 * earlier, and this command may only have completed that move.
 */
function movedKeysSince({ n }: Note, keyView: KeyView | null): readonly string[] | null {
  if (!keyView?.own) return null;
  const moves = keyView.own.changes.filter((change) => change.type === 'moved');
  const keys = [...new Set(moves.filter((move) => move.n > n).map(({ key }) => key))].map(keyText);
  return keys.length === 0 && (moves.length > 0 || keyView.own.isPartial) ? null : keys;
}

/** Returns the masters that lost and gained slots between two notes, and the number of slots gained. */
function transferBetween(start: Note, end: JobEnd): SlotTransfer {
  const before = start.context?.slotCounts ?? {};
  const after = end.context?.slotCounts ?? {};
  const gainOf = (name: string): number => (after[name] ?? 0) - (before[name] ?? 0);
  const to = Object.keys(after).filter((name) => gainOf(name) > 0);
  const from = Object.keys(before).filter((name) => gainOf(name) < 0);
  return { from, to, slotCount: to.reduce((sum, name) => sum + gainOf(name), 0) };
}

function failureOf(words: readonly string[], end: JobEnd, facts: RunFacts): JobResult {
  const { lastLine: line = '', newcomer } = end.context ?? {};
  const failure = { result: 'failed', tool: toolOf(words) } as const;
  if (newcomer) return { ...failure, why: 'justJoined', node: newcomer, error: '' };
  const [why = null, pattern] = refusals.find(([, each]) => each.test(line)) ?? [];
  const address = pattern?.exec(line)?.[1] ?? '';
  const error = /^(?:\*\*\*|\[ERR\]|Could not|>>> Failed|[A-Z]{3,} )/.test(line)
    ? line
    : (MOVE_ERROR.exec(line)?.[1] ?? '');
  return { ...failure, why, node: serverMeantBy(address, facts) ?? address, error };
}

/**
 * Returns the result of a run of redis-cli --cluster that has succeeded and has moved no slots. Null for
 * add-node and del-node.
 */
function resultWithoutMove(words: readonly string[], { nodes }: RunFacts): JobResult | null {
  const name = jobNameOf(words);
  if (name === 'add-node' || name === 'del-node') return null;
  if (name !== 'rebalance') return { result: 'finished', tool: toolOf(words) };
  const empty = nodes.filter(
    (node) => isUp(node) && node.role === 'master' && node.slots.length === 0 && node.knows > 1,
  );
  return { result: 'balanced', skipped: words.includes('--cluster-use-empty-masters') ? [] : namesOf(empty) };
}

function resultAtEnd(start: Note, end: JobEnd, facts: RunFacts, keyView: KeyView | null): JobResult | null {
  const words = wordsOf(start);
  const name = jobNameOf(words);
  if (!end.ok && !end.context?.isRefusedByReplica) return failureOf(words, end, facts);
  // After a fault, other slots may have changed their master, and a loss matters more.
  const isDisturbance = (note: Note): boolean =>
    (isProcessOrLinkLoss(note) && !(note.type === 'exited' && name === SCALE_IN)) ||
    isPromotion(note) ||
    note.type === 'restarted' ||
    note.type === 'writeLost';
  if (facts.atRisk > 0 || facts.notes.some((note) => note.n > start.n && isDisturbance(note))) return null;
  const transfer = transferBetween(start, end);
  if (transfer.slotCount === 0) return resultWithoutMove(words, facts);
  const removed = name === SCALE_IN ? (words[1] ?? null) : null;
  return transfer.from.length === 0
    ? null
    : { result: 'moved', ...transfer, keys: movedKeysSince(start, keyView), removed };
}

const isOutOfMemory = ({ ring }: RunFacts): boolean =>
  ring.some(({ blocker }) => blocker?.cause === 'outOfMemory');

/**
 * Returns the state of an unfinished run of redis-cli --cluster: `joining` if it adds a replica, or else
 * `running`. Once the tool has begun to change the cluster, the situation describes its progress. So this
 * returns null then, except between two steps, when the situation would only describe a cluster at rest.
 */
function resultSoFar(start: Note, facts: RunFacts): (JobResult & OutcomeBase) | null {
  const words = wordsOf(start);
  const hasNoteSince = (...types: readonly Note['type'][]): boolean =>
    facts.notes.some(({ n, type }) => n > start.n && types.includes(type));
  if (jobNameOf(words) === 'add-node' && words.includes('--cluster-master-id')) {
    const node = serverMeantBy(words[words.indexOf('add-node') + 1], facts);
    const master = serverMeantBy(words[words.indexOf('--cluster-master-id') + 1], facts);
    if (node && master) return hasNoteSince('replicates') ? null : { result: 'joining', node, master };
  }
  if (!hasNoteSince('meetStarted', 'slotOpened', 'slotMigrationStarted', 'slotsAssigned', 'forgotten'))
    return { result: 'running' };
  return situationOf(facts).onlyDescribesWorld ? { result: 'running', through: UNTIL_NOW } : null;
}

/**
 * Finds the outcome of a run of redis-cli --cluster. A run by the operator has one while it is under way, and
 * a run in a terminal only once it has ended.
 */
export const findJobOutcome: OutcomeFinder<JobOutcome> = ({ note }, facts, keyView) => {
  const own = facts.notes.filter(({ process }) => process === note.process);
  // In a terminal, the latest line may be the answer to a question of redis-cli.
  const start = own.findLast(({ type, context }) => type !== 'operatorDone' && context?.slotCounts);
  if (!start || jobNameOf(wordsOf(start)) === MAKE_CLUSTER || isRemedyPending(start, facts)) return null;
  const end = own.findLast((each): each is JobEnd => each.type === 'operatorDone' && each.n > note.n);
  const result = end
    ? resultAtEnd(start, end, facts, keyView)
    : note.process === OPERATOR && resultSoFar(start, facts);
  return result ? { kind: 'job', start, ...result, ...(end && { through: { n: end.n, at: end.at } }) } : null;
};

/**
 * Returns the state of the operator's slot move, for when the headline is about something else. It is
 * `failed` if the move has failed since the latest action, `tooEarly` if it failed at a node that had only
 * just joined, `running` if the move goes on while a master is out of memory, and otherwise null.
 */
export function findBackgroundJob(facts: RunFacts): 'failed' | 'tooEarly' | 'running' | null {
  const { notes } = facts;
  const start = notes.findLast(({ type, process }) => type === 'command' && process === OPERATOR);
  if (!start || jobNameOf(wordsOf(start)) === MAKE_CLUSTER) return null;
  const since = notes.filter(({ n }) => n > start.n);
  const end = since.find(
    ({ type, process }) => process === OPERATOR && ['operatorDone', 'killed'].includes(type),
  );
  const hasBegun = since.some(
    ({ n, type }) => n < (end?.n ?? Infinity) && (type === 'slotOpened' || type === 'slotMigrationStarted'),
  );
  if (!hasBegun) return null;
  if (!end) return isOutOfMemory(facts) ? 'running' : null;
  const hasFailed = end.type === 'operatorDone' && !end.ok && !end.context?.isRefusedByReplica;
  if (!hasFailed || since.some((note) => note.n > end.n && isAction(note))) return null;
  return end.context?.newcomer ? 'tooEarly' : 'failed';
}

/**
 * Finds the outcome of a run of redis-cli --cluster that the user has stopped. Null if the situation has
 * something to describe, such as a half-moved slot.
 */
export const findStoppedJob: OutcomeFinder<JobOutcome> = ({ note }, facts) =>
  note.process === OPERATOR && situationOf(facts).phase === 'calm'
    ? { kind: 'job', start: note, result: 'stopped' }
    : null;

/** Finds the atomic slot migrations that a command has started, once all have succeeded. */
export const findMigrationOutcome: OutcomeFinder<JobOutcome> = ({ note }, facts, keyView) => {
  const since = facts.notes.filter(({ n }) => n > note.n);
  const starts = resultsOf(note, facts.notes).filter(({ type }) => type === 'slotMigrationStarted');
  const handovers = since.filter((each) => each.type === 'slotsTakenOver');
  if (starts.length === 0 || handovers.length !== starts.length) return null;
  const ranges = handovers
    .flatMap(({ slots }) => slots.split(','))
    .map((range) => range.split('-').map(Number));
  return {
    kind: 'job',
    start: note,
    result: 'moved',
    from: [...new Set(handovers.map(({ from }) => from))],
    to: [...new Set(handovers.map(({ to }) => to))],
    slotCount: ranges.reduce((sum, [first = 0, last = first]) => sum + last - first + 1, 0),
    keys: movedKeysSince(note, keyView),
    removed: null,
    // The source pauses its writes for the handover.
    through: { n: note.n, at: (handovers.at(-1) ?? note).at + HANDOVER_PAUSE_US },
  };
};
