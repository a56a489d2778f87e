// Computes the lines between the cards of the Shards view, other than replication: migrating keys, what
// sentinels watch, and network cuts. Pure.
import { createCutTest, networkPartitionOf } from '../../story/state/cuts';
import { unionBox, padBox, overlaps } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { messagePath } from '../diagram/messageAnimation';
import { isSentinel } from '../../story/state/servers';
import type { ClientShape, LinkShape, CutShape } from '../diagram/shapes';
import { sentinelTieTones, sentinelTiesOf } from '../diagram/sentinelTies';
import type { SentinelTie } from '../diagram/sentinelTies';
import { arrowAlong, roundedBoxPath } from './routes';
import type { CardArrowShape, ShardsSceneRequest } from './shapes';
import { keyMovesShown } from './traces';
import { MAX_CUT_LINKS, cutLinkShape, cutLinksOf, cutShapeDefaults } from '../signs/cuts';

type Line = Pick<SentinelTie, 'from' | 'to'> & { readonly kind: SentinelTie['kind'] | 'keys' };

export function cardArrows(request: ShardsSceneRequest): CardArrowShape[] {
  const { input, layout } = request;
  const { nodes, data, subject, hidesConditions } = input;
  const lines = nodes
    .filter(({ name }) => layout.positions.has(name))
    .flatMap((node): Line[] => {
      if (isSentinel(node)) return sentinelTiesOf(node, input);
      const { name, process, movesSlotsTo, migrations = [] } = node;
      if (process === 'dead' || hidesConditions) return [];
      const keys =
        node.role === 'master' ? data?.placement?.servers.find((each) => each.name === name)?.keys : [];
      const currentTargets = [
        movesSlotsTo ?? [],
        migrations.flatMap(({ end, peer }) => (end === 'source' ? peer : [])),
        keyMovesShown(request).flatMap(({ from, to }) => (from === name ? to : [])),
        subject?.message === 'migration' && subject.link?.[0] === name ? subject.link[1] : [],
      ].flat();
      // Among few keys, an arrow explains the outline of one that has just left.
      const leaving = (keys ?? []).filter(({ state }) => state !== 'gone' || !data?.placement?.hasManyKeys);
      const targets = new Set([...currentTargets, ...leaving.flatMap(({ to }) => to ?? [])]);
      return [...targets].map((to): Line => ({ kind: 'keys', from: name, to }));
    });
  // In a lane with a single track, the ways of all keys to one server merge into one arrow.
  const singleTrack = { ...layout, laneHeight: 0 };
  return lines.flatMap(({ kind, from, to }) => {
    const path = messagePath(from, to, 'ping', kind === 'keys' ? singleTrack : layout);
    return path
      ? {
          kind,
          tone: kind === 'keys' ? 'ink' : sentinelTieTones[kind],
          ...arrowAlong(path.points, layout.head),
        }
      : [];
  });
}

/**
 * Returns one box around the named nodes' cards if that encloses no other card, or else one box around each.
 */
function boxesAround(names: readonly string[], { layout: { cards, gap } }: ShardsSceneRequest): Box[] {
  const boxes = cards.flatMap(({ name, box }) => (names.includes(name) ? padBox(box, gap.x * 0.25) : []));
  if (boxes.length === 0) return [];
  const all = boxes.reduce(unionBox);
  return cards.filter(({ box }) => overlaps(box, all)).length === boxes.length ? [all] : boxes;
}

/**
 * Returns boxes around the clients that reach only the nodes inside a partition's border, so that they get
 * the same border.
 */
function clientBoxes(
  inside: readonly string[],
  clients: readonly ClientShape[],
  { input, type }: ShardsSceneRequest,
): Box[] {
  const isCut = createCutTest(input.cuts);
  const isInside = (client: string) =>
    input.nodes.every(({ name }) => isCut(client, name) !== inside.includes(name));
  return clients
    .filter(({ names }) => names.length > 0 && names.every(isInside))
    .map(({ box }) => padBox(box, type.facts / 4));
}

export function shardsWallShapes(
  request: ShardsSceneRequest,
  arrows: readonly LinkShape[],
  clients: readonly ClientShape[],
): CutShape[] {
  const { input, layout, type } = request;
  const { borders, links } = networkPartitionOf(input.cuts, input.nodes);
  const borderWalls = borders.flatMap(({ inside, against, open, letsIn, letsOut }) =>
    boxesAround(inside, request).map((box): CutShape => ({
      ...cutShapeDefaults,
      kind: against || open.length > 0 ? 'partial' : 'border',
      names: inside,
      path: roundedBoxPath(box),
      area: roundedBoxPath(box),
      signs: [
        {
          x: box.right - Math.min(4 * type.facts, (box.right - box.left) / 4),
          y: box.top,
          kind: letsIn || letsOut ? 'passes' : 'cut',
          turn: letsIn ? 90 : -90,
        },
      ],
    })),
  );
  const fences = borders.flatMap(({ inside }) =>
    clientBoxes(inside, clients, request).map((box): CutShape => ({
      ...cutShapeDefaults,
      kind: 'fence',
      names: input.nodes.flatMap(({ name }) => (inside.includes(name) ? [] : name)),
      path: roundedBoxPath(box),
      signs: [{ x: box.right + type.facts / 2, y: (box.top + box.bottom) / 2, kind: 'cut', turn: 0 }],
    })),
  );
  const linkWalls = cutLinksOf(links, arrows, input.cuts).flatMap((ends) => {
    const path = messagePath(...ends, 'ping', layout);
    return path ? cutLinkShape(ends, path, 0.5, input.cuts) : [];
  });
  return [...borderWalls, ...fences, ...linkWalls.slice(0, MAX_CUT_LINKS)];
}
