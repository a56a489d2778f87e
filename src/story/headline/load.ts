// Finds the headline situations about load and memory, in any deployment. Pure; the engine decides when a
// strain (overload or eviction) begins and ends.
import { isLoss } from '../../engine/actions/notes';
import type { Strain } from '../../engine/survey/view';
import type { Situation, SlotlessSituation } from '../../i18n';
import type { Futility, LoadSituation, Remedy } from '../../i18n/load';
import { hasPool, isAboutMemory, isUp, namesOf, strainOn } from '../state/run';
import { latest } from '../state/facts';
import type { Known } from '../state/facts';
import { remedyIn } from '../chapters/remedies';

const helps: Readonly<Record<Strain['kind'], readonly (Remedy | Futility)[]>> = {
  overload: ['faster', 'replicas', 'master', 'noSpeed', 'noWrites', 'oneKey'],
  eviction: ['larger', 'master', 'noMemory', 'noRoom'],
};

/**
 * Finds the servers that are overloaded or evicting keys, with the remedy that was last tried and why it
 * cannot help.
 */
export function strained({ nodes, notes, run }: Known, kind: Strain['kind']): LoadSituation | null {
  const all = nodes.filter((node) => strainOn(node, kind));
  const strains = all.flatMap((node) => strainOn(node, kind) ?? []);
  const [first] = strains;
  if (!first) return null;
  const hotKey = strains.every((strain) => strain.hotKey === first.hotKey) ? first.hotKey : null;
  const since = Math.min(...strains.map(({ from }) => from));
  const last = notes.findLast(({ context }) => context?.shortage);
  const tried = last && last.at >= since ? remedyIn(last, notes, run.config) : null;
  const futile = tried?.futile && helps[kind].includes(tried.futile) ? tried.futile : null;
  const remedy = tried && helps[kind].includes(tried.remedy) ? tried.remedy : null;
  return { type: 'strained', kind, nodes: namesOf(all), hotKey, remedy, futile };
}

/** Finds a server that has evicted many keys at once, unless a fault or a remedy has followed. */
function massEviction(facts: Known): LoadSituation | null {
  const situation = strained(facts, 'eviction');
  if (situation?.type !== 'strained') return null;
  const since = facts.notes.findLast((note) => isLoss(note) || note.context?.shortage)?.at ?? 0;
  for (const node of facts.nodes) {
    const found = strainOn(node, 'eviction')?.massEviction;
    if (found && found.at >= since)
      return { ...situation, nodes: [node.name], evicted: found.evicted, kept: found.kept };
  }
  return null;
}

export const overloaded = (facts: Known): LoadSituation | null => strained(facts, 'overload');

function balanced({ nodes, notes, run, readFrom = 'master' }: Known): LoadSituation {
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

type Kind = (Situation | SlotlessSituation)['type'];

/** The situations that only say that all is well, or describe a side effect of load. */
const calm: ReadonlySet<Kind> = new Set([
  'quiet',
  'redirected',
  'alone',
  'copied',
  'watched',
  'staleRead',
  'resynced',
] as const);
/** The situations that a server passes through while it joins. */
const joining: ReadonlySet<Kind> = new Set([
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
export function unlessAboutLoad<S extends Situation | SlotlessSituation>(
  situation: S,
  facts: Known,
): S | LoadSituation {
  const { type } = situation;
  const isCalm = calm.has(type);
  const isJoining =
    joining.has(type) ||
    (situation.type === 'outage' && situation.cause === 'loading' && situation.fails === 'none');
  const isPast = (type === 'recovered' || type === 'well') && latest(facts.notes, 'writeLost') === undefined;
  const isGoodNews = isCalm || isPast || type === 'promoted' || type === 'handedOver';
  const eviction = isGoodNews && facts.atRisk + facts.keysLost + facts.lost === 0 && massEviction(facts);
  if (eviction) return eviction;
  if (facts.atRisk + facts.keysLost > 0 || !(isCalm || isPast || (isJoining && facts.lost === 0)))
    return situation;
  const hasTraffic = hasPool(facts.run.config) && (facts.rate ?? 0) > 0;
  return strained(facts, 'eviction') ?? (isCalm && hasTraffic ? balanced(facts) : situation);
}
