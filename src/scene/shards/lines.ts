// The lines between cards besides replication: migrating keys, votes, what sentinels watch, and cuts. Pure.
import { cutTest, divisionOf } from '../diagram/cuts';
import { grown, overlaps, pathThrough } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { pathOf } from '../diagram/motion';
import { pointAt } from '../diagram/paths';
import { isSentinel } from '../diagram/servers';
import type { LinkShape, WallShape } from '../diagram/shapes';
import type { StatusContext } from '../diagram/status';
import { tieTones, tiesOf } from '../diagram/ties';
import type { Tie } from '../diagram/ties';
import { arrowAlong, outline } from './routes';
import type { ArrowShape, ShardsRequest } from './shapes';

type Line = Pick<Tie, 'from' | 'to'> & { readonly kind: Tie['kind'] | 'keys' };

export function arrowsOf({ input, layout }: ShardsRequest, world: StatusContext): ArrowShape[] {
  const { nodes, data, subject, hidesConditions } = input;
  const lines = nodes
    .filter(({ name }) => layout.seats.has(name))
    .flatMap((node): Line[] => {
      if (isSentinel(node)) return tiesOf(node, world);
      const { name, process, election, movesSlotsTo, migrations = [] } = node;
      if (process === 'dead' || hidesConditions) return [];
      const keys =
        node.role === 'master' ? data?.placement?.servers.find((each) => each.name === name)?.keys : [];
      const present = [
        movesSlotsTo ?? [],
        migrations.flatMap(({ end, peer }) => (end === 'source' ? peer : [])),
        subject?.message === 'migration' && subject.link?.[0] === name ? subject.link[1] : [],
      ].flat();
      const targets = new Set([...present, ...(keys ?? []).flatMap(({ to }) => to ?? [])]);
      return [
        ...[...targets].map((to): Line => ({ kind: 'keys', from: name, to })),
        ...(election?.voters ?? []).map((from): Line => ({ kind: 'vote', from, to: name })),
      ];
    });
  return lines.flatMap(({ kind, from, to }) => {
    const path = pathOf(from, to, 'ping', layout);
    return path
      ? { kind, tone: kind === 'keys' ? 'ink' : tieTones[kind], ...arrowAlong(path.points, layout.head) }
      : [];
  });
}

/** More lines would hide the picture. The labels name every cut. */
const MOST_LINKS = 6;

const plain = { fine: false, crossings: [], words: null } as const;

/** One box around all of them if that holds no other card, else one around each. */
function boxesAround(names: readonly string[], { layout: { cards, gap } }: ShardsRequest): Box[] {
  const boxes = cards.flatMap(({ name, box }) => (names.includes(name) ? grown(box, gap.x * 0.25) : []));
  const all = {
    left: Math.min(...boxes.map(({ left }) => left)),
    right: Math.max(...boxes.map(({ right }) => right)),
    top: Math.min(...boxes.map(({ top }) => top)),
    bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
  };
  return boxes.length > 0 && cards.filter(({ box }) => overlaps(box, all)).length === boxes.length
    ? [all]
    : boxes;
}

export function wallsOf(request: ShardsRequest, arrows: readonly LinkShape[]): WallShape[] {
  const { input, layout, type } = request;
  const { borders, links } = divisionOf(input.cuts, input.nodes);
  const isCut = cutTest(input.cuts);
  const around = borders.flatMap(({ inside, against, open, letsIn, letsOut }) =>
    boxesAround(inside, request).map((box): WallShape => ({
      ...plain,
      kind: against || open.length > 0 ? 'partial' : 'border',
      names: inside,
      path: outline(box),
      area: outline(box),
      signs: [
        {
          x: box.right - type.facts,
          y: box.top,
          kind: letsIn || letsOut ? 'passes' : 'cut',
          turn: letsIn ? 90 : -90,
        },
      ],
    })),
  );
  const single = links
    .filter(
      (names) =>
        !arrows.some(
          ({ key, master, state }) => state === 'parted' && names.includes(key) && names.includes(master),
        ),
    )
    .flatMap(([a, b]): WallShape[] => {
      const path = isCut(a, b) ? pathOf(b, a, 'ping', layout) : pathOf(a, b, 'ping', layout);
      if (!path) return [];
      const [at, next] = [pointAt(path, 0.5), pointAt(path, 0.51)];
      const turn = (Math.atan2(next.y - at.y, next.x - at.x) * 180) / Math.PI;
      const sign =
        isCut(a, b) && isCut(b, a)
          ? ({ kind: 'cut', turn: 0 } as const)
          : ({ kind: 'passes', turn } as const);
      return [
        {
          ...plain,
          kind: 'link',
          names: [a, b],
          path: pathThrough(path.points),
          signs: [{ ...at, ...sign }],
        },
      ];
    });
  return [...around, ...single.slice(0, MOST_LINKS)];
}
