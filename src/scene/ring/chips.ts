// The value of the followed key at each server: a chip below its label, or in the nearest free place. Pure; it moves nothing else.
import { keySlot } from '../../engine/server/keyspace/slot';
import { REPLY_LINE, SWITCH_BOX, cornerBox, freeCorner } from '../diagram/corner';
import { gapTo, grown, slotAngle, touchesCircle } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import type { ChipShape, NodeLabel, NodeShape } from '../diagram/shapes';
import type { Chip, StageInput, StageKey } from '../diagram/stage';
import { wallBoxes } from '../diagram/wallBoxes';
import { isFree } from './labels';
import type { Surroundings } from './labels';
import { ARROW_DOT, surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { boxAt } from './room';
import { linkPath } from './routes';
import type { RingScene } from './shapes';
import { NARROW, borderBoxes } from './walls';

type Size = { readonly width: number; readonly height: number };
type Parts = Pick<RingScene, 'nodes' | 'taken' | 'walls' | 'links' | 'data'>;

/** More chips would hide the picture. Those that differ come first. */
const MOST_CHIPS = 12;
/** A chip that does not name its server is so many times further from any other. */
const CLEARLY = 1.6;
/** A phone's stage above an open drawer is lower than this, px. */
const LOW = 250;
const GAP = 3;
const DIRECTIONS = 16;

const middleOf = ({ x, anchor }: NodeLabel, width: number): number =>
  x + (anchor === 'start' ? width / 2 : anchor === 'end' ? -width / 2 : 0);

export function labelBox(label: NodeLabel, { type, measure }: Pick<Drawn, 'type' | 'measure'>): Box {
  if (label.kept) return label.kept;
  const widths = label.lines.map(({ text }, at) =>
    at === 0 || label.isWrapped ? measure(text, 'strong', type.title) : measure(text, 'plain', type.facts),
  );
  const width = Math.max(0, ...widths);
  return boxAt({ x: middleOf(label, width), y: label.y }, { width, height: widths.length * type.line });
}

/** Below and above the label, `indent` px further from the node. */
function atLabel({ label, x: nodeX }: NodeShape, size: Size, drawn: Drawn, indent = 0): Box[] {
  if (!label) return [];
  const { top, bottom } = labelBox(label, drawn);
  const away = size.height / 2 + GAP;
  const x = middleOf(label, size.width) + Math.sign(label.x - nodeX) * indent;
  return [bottom + away, top - away].map((y) => boxAt({ x, y }, size));
}

/** Around the node, `away` px from it; the outer side first. */
function around({ x, y, r }: NodeShape, size: Size, away: number, { layout }: Drawn): Box[] {
  const outward = Math.atan2(y - layout.geometry.y, x - layout.geometry.x);
  const within = (at: number, half: number, end: number) => Math.min(Math.max(at, half + 6), end - half - 6);
  return Array.from({ length: DIRECTIONS }, (_, step) => {
    const angle = outward + ((step % 2 ? 1 : -1) * Math.ceil(step / 2) * 2 * Math.PI) / DIRECTIONS;
    const [across, down] = [Math.cos(angle), Math.sin(angle)];
    const side = (share: number) => Math.max(-1, Math.min(1, share * 1.5));
    const middle = {
      x: within(x + across * (r + away) + (side(across) * size.width) / 2, size.width / 2, layout.width),
      y: y + down * (r + away) + (side(down) * size.height) / 2,
    };
    return boxAt(middle, size);
  });
}

interface ChipRoom {
  readonly taken: Box[];
  readonly borders: readonly Box[];
  /** Outside the track and beside the arrows; then anywhere but on nodes and the client. */
  readonly areas: readonly [Surroundings, Surroundings];
}

function place(
  chip: Chip,
  node: NodeShape,
  { taken, borders, areas }: ChipRoom,
  drawn: Drawn,
  isSource: boolean,
) {
  const { type, measure, layout } = drawn;
  const sizeOf = (text: string): Size => ({
    width: measure(text, 'mono', type.mono) + type.mono * 1.1,
    height: type.mono * 1.7,
  });
  const isOwn = (box: Box): boolean =>
    [...layout.seats.values()].every(
      (seat) => seat.name === node.name || gapTo(box, seat) > CLEARLY * gapTo(box, node),
    );
  const near = (size: Size) => [7, 16, 26].flatMap((away) => around(node, size, away, drawn));
  const far = (size: Size) => [8, 24, 44, 70, 100].flatMap((away) => around(node, size, away, drawn));
  const across = (size: Size) => [130, 160, 190, 220].flatMap((away) => around(node, size, away, drawn));
  const withName = (text: string): string => `${shownName(node.name)} ${text}`;
  const [outside, anywhere] = areas;
  const offBorders = (area: Surroundings) => ({ ...area, reserved: [...area.reserved, ...borders] });
  const offRing = offBorders({ ...anywhere, disc: { ...outside.disc, r: layout.geometry.ring } });
  // On a phone, a chip gives up words or moves away before it lies on the ring or on a border. The master's keeps its TTL.
  const onPhone = layout.width > NARROW ? [] : chip.wordings.slice(2, isSource ? 3 : undefined);
  const whenLow = layout.width > NARROW || layout.height >= LOW ? [] : chip.wordings.slice(2);
  const tries = [
    [chip.wordings.slice(0, 1), (size: Size) => atLabel(node, size, drawn), offBorders(outside)],
    [chip.wordings.slice(0, 2), (size: Size) => atLabel(node, size, drawn), offBorders(anywhere)],
    [chip.wordings.slice(0, 3), near, offBorders(outside)],
    [onPhone, near, offRing],
    [whenLow, (size: Size) => [0, 10].flatMap((indent) => atLabel(node, size, drawn, indent)), offRing],
    [onPhone.map(withName), far, offRing],
    [whenLow, near, offRing],
    [whenLow.map(withName), far, offRing],
    [whenLow.map(withName), across, offRing],
    [borders.length > 0 ? chip.wordings.slice(2) : [], near, offBorders(anywhere)],
    [chip.wordings.slice(2), near, anywhere],
    [chip.wordings.slice(1).map(withName), far, anywhere],
  ] as const;
  for (const [wordings, places, area] of tries)
    for (const text of wordings) {
      const isClear = (box: Box): boolean =>
        isFree(grown(box, 1), taken, area) &&
        (places === near
          ? isOwn(box)
          : places === far || places === across || !touchesCircle(box, outside.disc));
      const box = places(sizeOf(text)).find(isClear);
      if (box) return { text, box };
    }
  return null;
}

function roomOf({ nodes, taken: tags = [], walls, links, data }: Parts, drawn: Drawn): ChipRoom {
  const { layout, type, measure } = drawn;
  const outside = surroundingsOn(layout);
  const signs = links.filter(({ state }) => state !== 'follows').map(({ middle }) => middle);
  const heads = links.flatMap(({ key, master }) => {
    const [from, to] = [layout.seats.get(master), layout.seats.get(key)];
    const tip = from && to && linkPath(from, to, layout.geometry).points.at(-1);
    return tip ? [boxAt(tip, { width: 16, height: 16 })] : [];
  });
  const ballots = nodes.flatMap(({ votes, x, y, r, ballots: side }) =>
    votes ? [boxAt({ x, y: y + side * (r + 14) }, { width: 3 * r, height: 24 })] : [],
  );
  const taken = [
    ...nodes.flatMap(({ label }) => (label ? labelBox(label, drawn) : [])),
    ...tags,
    ...signs.map((sign) => boxAt(sign, { width: 14, height: 14 })),
    ...ballots,
    ...(data?.piles ?? []).map(({ box }) => box),
    ...(data?.stores ?? []).map(({ box, pending }) => ({
      ...box,
      right: Math.max(box.right, box.left + measure(pending, 'plain', type.mono)),
    })),
    ...heads,
    ...(layout.width > NARROW ? [cornerBox(layout, freeCorner(layout), REPLY_LINE), SWITCH_BOX] : []),
    ...wallBoxes(walls, drawn),
  ];
  const circles = outside.circles.filter(({ r }) => r !== ARROW_DOT);
  const client = { ...layout.geometry, r: layout.geometry.client + GAP };
  return {
    taken,
    borders: borderBoxes(walls, drawn),
    areas: [outside, { ...outside, circles, disc: client }],
  };
}

function chipShapes({ chips, master }: StageKey, parts: Parts, drawn: Drawn): ChipShape[] {
  if (chips.length === 0) return [];
  const room = roomOf(parts, drawn);
  const rank = ({ node, differs }: Chip): number => (node === master ? 0 : differs ? 1 : 2);
  // An equal copy would seem to differ if only it showed a TTL.
  let isBrief = false;
  return chips
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, MOST_CHIPS)
    .flatMap((chip) => {
      const { node, differs, isEmpty } = chip;
      const shape = parts.nodes.find(({ name }) => name === node);
      const [, , short, shortest = ''] = chip.wordings;
      const wordings = isBrief && !differs ? chip.wordings.map(() => shortest) : chip.wordings;
      const placed = shape && place({ ...chip, wordings }, shape, room, drawn, node === master);
      if (!placed) return [];
      if (node === master) isBrief = placed.text === shortest && short !== shortest;
      room.taken.push(grown(placed.box, 1));
      return [{ node, differs, isEmpty, isSource: node === master, ...placed }];
    });
}

type Keys = Pick<StageInput, 'draftKeys'> & { readonly key?: Pick<StageKey, 'slot'> | null };

/** The ring has one pin: for the first key that is being typed, or else for the followed one. */
export const pinnedSlot = ({ draftKeys: [draft] = [], key }: Keys): number | null =>
  draft === undefined ? (key?.slot ?? null) : keySlot(draft);

/** The pin and the chips. */
export function keyShapes(input: StageInput, parts: Parts, drawn: Drawn): Pick<RingScene, 'pin' | 'chips'> {
  const slot = input.deployment === 'cluster' ? pinnedSlot(input) : null;
  return {
    pin: slot === null ? null : slotAngle(slot + 0.5),
    chips: input.key ? chipShapes(input.key, parts, drawn) : [],
  };
}
