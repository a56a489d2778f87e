// Who stands in which row of Flow, and on which island. Servers keep their order, so a promotion moves nothing. Boundary: no pixels.
import { divisionOf } from '../diagram/cuts';
import type { Border } from '../diagram/cuts';
import { conditionOf, isSentinel, isServer } from '../diagram/servers';
import type { NodeView, ServerView, StageInput } from '../diagram/stage';
import { isStanding } from '../diagram/status';

/** A server and its disk have a strip of tiles each. Sentinels share a row, and so do the servers that have no room for one. */
export type Row =
  | { readonly kind: 'server' | 'disk'; readonly nodes: readonly [ServerView] }
  | { readonly kind: 'sentinels' | 'others'; readonly nodes: readonly NodeView[] };

export interface Island {
  readonly rows: readonly Row[];
  /** The partition between it and the island above. */
  readonly border: Border | null;
}

export const MOST_SERVERS = 8;

/** The higher, the more reason there is to show it. */
export const weightOf = (node: NodeView, { selection, key }: StageInput): number =>
  (selection === node.name ? 16 : 0) +
  (isStanding(node) ? 8 : 0) +
  (node.process !== 'up' || node.state !== 'up' || conditionOf(node) ? 4 : 0) +
  (key?.master === node.name ? 2 : 0);

/** So many of the most important ones, in their own order. */
export function foremost<N extends NodeView>(nodes: readonly N[], most: number, input: StageInput): N[] {
  const rank = (node: N): number => weightOf(node, input) + (node.role === 'master' ? 1 : 0);
  const chosen = new Set(nodes.toSorted((a, b) => rank(b) - rank(a)).slice(0, most));
  return nodes.filter((node) => chosen.has(node));
}

/** Those that an author names, or all servers if there is room. Otherwise one shard: where something happens, or the one that was shown before. */
export function shownServers(input: StageInput, room: number, before: readonly string[]): ServerView[] {
  const servers = input.nodes.filter(isServer);
  const isCluster = input.deployment === 'cluster';
  if (input.only) return input.only.flatMap((name) => servers.find((node) => node.name === name) ?? []);
  if (servers.length <= room) return isCluster ? servers.toSorted((a, b) => a.shard - b.shard) : servers;
  const rank = (node: ServerView): number => weightOf(node, input) + (before.includes(node.name) ? 1 : 0);
  const { shard } = servers.reduce((best, node) => (rank(node) > rank(best) ? node : best));
  return foremost(
    isCluster ? servers.filter((node) => node.shard === shard) : servers,
    Math.max(1, room - 1),
    input,
  );
}

export const isPartition = ({ against, open }: Border): boolean => against === null && open.length === 0;

export function islandsOf(input: StageInput, shown: readonly ServerView[]): Island[] {
  const { nodes, cuts, deployment, data } = input;
  const borders = divisionOf(cuts, nodes).borders.filter(isPartition);
  const borderOf = new Map(borders.flatMap((border) => border.inside.map((name) => [name, border] as const)));
  const wanted = nodes.filter(({ name }) => input.only?.includes(name) ?? true);
  const others = wanted
    .filter(isServer)
    .filter((node) => !shown.includes(node))
    .filter(({ role, shard }) => deployment !== 'cluster' || role === 'master' || shard === shown[0]?.shard);
  const sentinels = wanted.filter(isSentinel);
  const sides = [...new Set([...shown, ...others, ...sentinels].map(({ name }) => borderOf.get(name)))];
  return sides.map((side, at) => {
    const isHere = ({ name }: NodeView): boolean => borderOf.get(name) === side;
    const rows: Row[] = [
      ...shown.filter(isHere).flatMap((node): Row[] => {
        const kinds = data?.disk?.name === node.name ? (['server', 'disk'] as const) : (['server'] as const);
        return kinds.map((kind) => ({ kind, nodes: [node] }));
      }),
      { kind: 'others', nodes: others.filter(isHere) },
      { kind: 'sentinels', nodes: sentinels.filter(isHere) },
    ];
    return {
      rows: rows.filter((row) => row.nodes.length > 0),
      border: at === 0 ? null : (side ?? sides[at - 1] ?? null),
    };
  });
}
