// Finds the headline situations about load and memory, in any deployment. Pure; the engine decides when a
// strain (overload or eviction) begins and ends.
import { isLoss } from '../../../engine/actions/notes';
import type { Strain } from '../../../engine/survey/view';
import type { Situation, SlotlessSituation } from '../../../i18n';
import type { Futility, LoadSituation, Remedy } from '../../../i18n/load';
import { hasConnectionPool, isAboutMemory, isUp, namesOf, currentStrainOf } from '../../state/run';
import { latestNoteOfType } from '../../state/facts';
import type { RunFacts } from '../../state/facts';
import { remedyAttemptOf } from '../../chapters/remedies';

const REMEDIES_BY_STRAIN: Readonly<Record<Strain['kind'], readonly (Remedy | Futility)[]>> = {
  overload: ['faster', 'replicas', 'master', 'noSpeed', 'noWrites', 'oneKey'],
  eviction: ['larger', 'master', 'noMemory', 'noRoom'],
};

/**
 * Finds the servers that are overloaded or evicting keys, with the remedy that was last tried and why it
 * cannot help.
 */
export function findStrainedServers(
  { nodes, notes, run }: RunFacts,
  kind: Strain['kind'],
): LoadSituation | null {
  const all = nodes.filter((node) => currentStrainOf(node, kind));
  const strains = all.flatMap((node) => currentStrainOf(node, kind) ?? []);
  const [first] = strains;
  if (!first) return null;
  const hotKey = strains.every((strain) => strain.hotKey === first.hotKey) ? first.hotKey : null;
  const since = Math.min(...strains.map(({ from }) => from));
  const last = notes.findLast(({ context }) => context?.shortage);
  const tried = last && last.at >= since ? remedyAttemptOf(last, notes, run.config) : null;
  const futile = tried?.futile && REMEDIES_BY_STRAIN[kind].includes(tried.futile) ? tried.futile : null;
  const remedy = tried && REMEDIES_BY_STRAIN[kind].includes(tried.remedy) ? tried.remedy : null;
  return { type: 'strained', kind, nodes: namesOf(all), hotKey, remedy, futile };
}

/** Finds a server that has evicted many keys at once, unless a fault or a remedy has followed. */
function findMassEviction(facts: RunFacts): LoadSituation | null {
  const situation = findStrainedServers(facts, 'eviction');
  if (situation?.type !== 'strained') return null;
  const since = facts.notes.findLast((note) => isLoss(note) || note.context?.shortage)?.at ?? 0;
  for (const node of facts.nodes) {
    const found = currentStrainOf(node, 'eviction')?.massEviction;
    if (found && found.at >= since)
      return { ...situation, nodes: [node.name], evicted: found.evicted, kept: found.kept };
  }
  return null;
}

export const findOverload = (facts: RunFacts): LoadSituation | null => findStrainedServers(facts, 'overload');

function describeBalancedLoad({ nodes, notes, run, readFrom = 'master' }: RunFacts): LoadSituation {
  const masters = namesOf(nodes.filter(({ slots }) => slots.length > 0));
  const linkedReplicas = nodes.filter(
    (node) => isUp(node) && node.linkUp && masters.includes(node.master ?? ''),
  );
  const changedAt = notes.findLast((note) => note.type === 'workloadChanged' && !note.readFrom)?.at ?? 0;
  const ended = nodes.flatMap(({ strains = [] }) => strains).toSorted((a, b) => (b.to ?? 0) - (a.to ?? 0))[0];
  return {
    type: 'balanced',
    masters,
    isAboutMemory: isAboutMemory(run.config, nodes),
    readers: readFrom === 'master' ? 0 : linkedReplicas.length,
    cured: ended?.isCured && (ended.to ?? 0) > changedAt ? ended.kind : null,
  };
}

type SituationType = (Situation | SlotlessSituation)['type'];

/** The situations that only say that all is well, or describe a side effect of load. */
const CALM_SITUATIONS: ReadonlySet<SituationType> = new Set([
  'quiet',
  'redirected',
  'alone',
  'copied',
  'watched',
  'staleRead',
  'resynced',
] as const);
/** The situations that a server passes through while it joins. */
const JOINING_SITUATIONS: ReadonlySet<SituationType> = new Set([
  'newcomer',
  'moving',
  'migrating',
  'spare',
  'connecting',
  'awaitsCopy',
  'copying',
  'unsynced',
  'follows',
] as const);

/**
 * Replaces a routine situation with one about load or memory, where one applies. Evictions matter more than
 * routine, and a world with a connection pool is about load even while it is calm.
 */
export function preferLoadSituation<S extends Situation | SlotlessSituation>(
  situation: S,
  facts: RunFacts,
): S | LoadSituation {
  const { type } = situation;
  const isCalm = CALM_SITUATIONS.has(type);
  const isJoining =
    JOINING_SITUATIONS.has(type) ||
    (situation.type === 'outage' && situation.cause === 'loading' && situation.fails === 'none');
  const isPast =
    (type === 'recovered' || type === 'well') && latestNoteOfType(facts.notes, 'writeLost') === undefined;
  const isGoodNews = isCalm || isPast || type === 'promoted' || type === 'handedOver';
  const eviction = isGoodNews && facts.atRisk + facts.keysLost + facts.lost === 0 && findMassEviction(facts);
  if (eviction) return eviction;
  if (facts.atRisk + facts.keysLost > 0 || !(isCalm || isPast || (isJoining && facts.lost === 0)))
    return situation;
  const hasTraffic = hasConnectionPool(facts.run.config) && (facts.rate ?? 0) > 0;
  return (
    findStrainedServers(facts, 'eviction') ?? (isCalm && hasTraffic ? describeBalancedLoad(facts) : situation)
  );
}
