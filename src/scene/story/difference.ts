// Why the same faults have ended differently on two versions. Pure; i18n has the words.
// Boundary: a rule is named only if the notes show it at work in one run and not in the other. Chance gets no sentence.
import { isFault } from '../../engine/actions/notes';
import { traitsOf, versionName, versionsAmong } from '../../engine/versions';
import type { Traits } from '../../engine/versions';
import type { Difference } from '../../i18n/compare';
import type { NodeView, Note } from '../run';
import { failoverTime } from './failoverTime';

export interface Compared {
  readonly notes: readonly Note[];
  readonly nodes: readonly NodeView[];
}

interface Side extends Compared {
  readonly name: string;
  readonly traits: Traits;
}

type Rule = (has: Side, lacks: Side) => Difference | null;

const names = (has: Side, lacks: Side) => ({ has: has.name, lacks: lacks.name });
const promotionIn = ({ notes }: Side): Note | undefined => notes.find(({ type }) => type === 'promoted');

/** The first failover, if the masters agreed on the failure and one election settled it. */
function failoverIn(side: Side) {
  const promoted = promotionIn(side);
  if (!promoted) return null;
  const before = side.notes.filter(({ n }) => n < promoted.n);
  const [election, second] = before.filter(({ type }) => type === 'electionStarted');
  const node = election?.context?.master;
  if (!election || !node || second || election.context?.isManual) return null;
  const failed = before.findLast(
    (note) => note.type === 'fail' && note.about === node && note.by !== 'message',
  );
  const first = before.find((note) => note.type === 'fail' && note.about === node);
  if (!first || failed?.type !== 'fail' || before.some(({ type }) => type === 'failCleared')) return null;
  const suspicions = before.filter(
    (note) => note.type === 'pfail' && note.about === node && note.context?.isMaster && note.n < first.n,
  );
  const isStranger = failed.by === 'stranger';
  const took = failoverTime(side.notes, 0) ?? 0;
  return { node, took, at: promoted.at, waited: election.at - first.at, suspicions, isStranger };
}

/** The least difference that the figures show, and the least part of it that is more than the phase of a cron; µs. */
const [VISIBLE, NOTICEABLE] = [100_000, 300_000];

/** A rule must account for half of the difference in time. The rest is the phase of the heartbeats. */
const timing: Rule = (has, lacks) => {
  const [own, other] = [failoverIn(has), failoverIn(lacks)];
  if (!own || own.node !== other?.node || own.isStranger || other.isStranger) return null;
  if (own.at - own.took !== other.at - other.took) return null; // the table counts from different faults
  const by = Math.abs(own.at - other.at);
  const told = (rule: 'electionDelay' | 'limitsReconnects', part: number): Difference | null =>
    by >= VISIBLE && part >= NOTICEABLE && 2 * part >= by
      ? { rule, ...names(has, lacks), node: own.node, took: [own.took, other.took], part }
      : null;
  if (own.at < other.at)
    return has.traits.electionDelay === 'scaled' && lacks.traits.electionDelay === 'fixed'
      ? told('electionDelay', other.waited - own.waited)
      : null;
  // The same number of masters, since more may suspect it while the reports travel.
  const count = Math.min(own.suspicions.length, other.suspicions.length);
  const [late, early] = [own.suspicions[count - 1], other.suspicions[count - 1]];
  return late?.context?.retryPause !== undefined && early && !lacks.traits.limitsReconnects
    ? told('limitsReconnects', late.at - early.at)
    : null;
};

const stranger: Rule = (has, lacks) => {
  const own = failoverIn(has);
  if (!own?.isStranger || lacks.traits.strangerFails) return null;
  const isFailed = lacks.notes.some((note) => note.type === 'fail' && note.about === own.node);
  return isFailed ? null : { rule: 'strangerFails', ...names(has, lacks), node: own.node };
};

const retry: Rule = (has, lacks) => {
  const failure = has.notes.find((note) => note.type === 'slotMigrationFailed' && note.retries);
  if (failure?.type !== 'slotMigrationFailed' || lacks.traits.retriesMigration) return null;
  const lastIn = ({ notes }: Side) =>
    notes.findLast(
      (note) =>
        (note.type === 'slotsTakenOver' || note.type === 'slotMigrationFailed') &&
        note.slots === failure.slots,
    )?.type;
  const starts = has.notes.filter(({ type }) => type === 'slotMigrationStarted');
  return starts.length === 1 && lastIn(has) === 'slotsTakenOver' && lastIn(lacks) === 'slotMigrationFailed'
    ? { rule: 'retriesMigration', ...names(has, lacks) }
    : null;
};

/** The other end of the move still has its mark in the run in which the heir got none. */
const openSlot: Rule = (has, lacks) => {
  const [own, other] = [promotionIn(has), promotionIn(lacks)];
  if (!own?.context?.inherited || other?.process !== own.process || lacks.traits.replicatesOpenSlots)
    return null;
  const open = lacks.nodes.filter(
    ({ process, relations }) =>
      process === 'up' && relations.importing.length + relations.migrating.length > 0,
  );
  return open.length === 1 && open[0]?.name !== own.process
    ? { rule: 'replicatesOpenSlots', ...names(has, lacks), node: own.process }
    : null;
};

/** Null unless all servers have had one version all the time. */
function sideOf(run: Compared): Side | null {
  const [version, second] = versionsAmong(run.nodes);
  if (!version || second || run.notes.some((note) => note.type === 'restarted' && note.version)) return null;
  return { ...run, name: versionName(version), traits: traitsOf({ version }) };
}

const faultsIn = ({ notes }: Side): string =>
  notes.flatMap((note) => (isFault(note) ? `${note.at} ${note.type} ${note.process}` : [])).join();

/** Null unless they have two versions and the same faults. */
function sidesOf(first: Compared, second: Compared): readonly [Side, Side] | null {
  const [a, b] = [sideOf(first), sideOf(second)];
  return a && b && a.name !== b.name && faultsIn(a) === faultsIn(b) ? [a, b] : null;
}

/** Both versions promoted the same replica, less than a tenth of a second apart. */
export function isSameFailover(first: Compared, second: Compared): boolean {
  const [a, b] = sidesOf(first, second)?.map(promotionIn) ?? [];
  return a !== undefined && a.process === b?.process && Math.abs(a.at - b.at) < VISIBLE;
}

/** Both runs must have the same world and seed, but for the version. What changes the outcome comes before what changes a time. */
export function differenceOf(first: Compared, second: Compared): Difference | null {
  const [a, b] = sidesOf(first, second) ?? [];
  if (!a || !b) return null;
  for (const rule of [stranger, retry, openSlot, timing]) {
    const found = rule(a, b) ?? rule(b, a);
    if (found) return found;
  }
  return null;
}
