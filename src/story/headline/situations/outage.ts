// Finds why requests fail, or why a server is under strain, in any deployment. Pure; the engine has the
// causes, and i18n the words.
import type { Blocker } from '../../../engine/survey/view';
import type { Outage } from '../../../i18n';
import { chainedReplicasOf } from '../../state/servers';
import { hasConnectionPool } from '../../state/run';
import { absenceReasonOf, isCutTowards } from '../../state/facts';
import type { RunFacts } from '../../state/facts';

/**
 * Describes why requests fail, or returns null if none do. It takes the first blocker that passes `fits`,
 * looking at writes before reads.
 */
export function findOutage(facts: RunFacts, fits: (blocker: Blocker) => boolean = () => true): Outage | null {
  const { ring } = facts;
  for (const side of ['blocker', 'readBlocker'] as const) {
    const first = ring.flatMap((segment) => segment[side] ?? []).find(fits);
    if (!first) continue;
    const affected = ring.filter((one) => isSameBlocker(one[side], first));
    const both = affected.filter(({ blocker, readBlocker }) => blocker && readBlocker);
    const fails = both.length > 0 ? 'both' : side === 'blocker' ? 'writes' : 'reads';
    const allKeys = ring.every(
      ({ blocker, readBlocker }) => !blocker === (fails === 'reads') && !readBlocker === (fails === 'writes'),
    );
    const otherUnreachable = new Set(
      ring.flatMap(({ blocker: one }) =>
        one?.cause === 'unreachable' && one.client === first.client && one.node !== first.node
          ? [one.node]
          : [],
      ),
    );
    const others = both.flatMap((one) => one[side === 'blocker' ? 'readBlocker' : 'blocker'] ?? []);
    const [second] = others.some((one) => isSameBlocker(one, first)) ? [] : others;
    const found: Outage = {
      ...outageDetails(first, facts),
      fails,
      allKeys,
      alsoUnreachable: otherUnreachable.size,
      ...(second && {
        also: { ...outageDetails(second, facts), fails: side === 'blocker' ? 'reads' : 'writes', allKeys },
      }),
    };
    const onlyAnswers = side === 'blocker' && otherUnreachable.size === 0 && losesOnlyAnswers(first, facts);
    return onlyAnswers ? { ...found, onlyAnswers } : found;
  }
  return null;
}

const isSameBlocker = (a: Blocker | null | undefined, b: Blocker): boolean =>
  a?.cause === b.cause && a.node === b.node;

const losesOnlyAnswers = ({ cause, client, node }: Blocker, { cuts }: RunFacts): boolean =>
  cause === 'unreachable' &&
  client !== null &&
  node !== null &&
  isCutTowards(cuts, node, client) &&
  !isCutTowards(cuts, client, node);

/**
 * Finds a server that is busy, overloaded, loading or has a stalled disk. The result says nothing about
 * requests, so call `findOutage` first. Overload with a connection pool is left to load.ts.
 */
export function findHinderedServer(facts: RunFacts): Outage | null {
  for (const { name: node, process, condition, diskStalled } of facts.nodes) {
    const isStrain =
      condition === 'busy' ||
      (condition === 'overloaded' && !hasConnectionPool(facts.run.config)) ||
      condition === 'loading';
    const cause = isStrain ? condition : diskStalled && process === 'up' ? 'diskStalled' : null;
    if (cause) return { ...outageDetails({ cause, node }, facts), fails: 'none', allKeys: false };
  }
  return null;
}

function outageDetails(
  { cause, node }: Pick<Blocker, 'cause' | 'node'>,
  { nodes, sentinels, notes }: RunFacts,
): Omit<Outage, 'fails' | 'allKeys'> {
  const server = nodes.find(({ name }) => name === node);
  const process = server ?? sentinels.find(({ name }) => name === node);
  const [chained] = cause === 'noReplicas' && server ? chainedReplicasOf(server, nodes) : [];
  return {
    ...(chained?.master ? { chained: { node: chained.name, master: chained.master } } : {}),
    type: 'outage',
    cause,
    node: node ?? '',
    away: cause === 'dead' && process ? absenceReasonOf(process, notes) : null,
    command: server?.busyWith ?? null,
    key: server?.hotKey ?? null,
    ...(server?.ending && (cause === 'busy' || cause === 'loading') && { ending: server.ending }),
    ...(cause === 'outOfMemory' && server?.maxmemoryPolicy && { policy: server.maxmemoryPolicy }),
    pausedBy: server?.pausedBy ?? null,
    onlyWrites: cause === 'paused' && server?.relations.pausesOnlyWrites === true,
  };
}
