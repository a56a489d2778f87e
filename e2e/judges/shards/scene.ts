// Compares the bar with the nodes' own tables, and the places of servers with those of a moment ago.
// Boundary: where the tables differ, any of them may be drawn.
import type { Note, Simulation } from '../../../src/engine/index.ts';
import { ownerOf } from '../../../src/engine/cluster/slots.ts';
import type { Box } from '../../../src/scene/diagram/geometry.ts';
import type { ShardsScene } from '../../../src/scene/shards/shapes.ts';
import { truthOf } from '../claims/labels/truth.ts';
import { reorderedBoxes } from './reordered.ts';
import { hasFittedLabels } from './sentinelRow.ts';
import type { LabelledBoxes } from './sentinelRow.ts';

const SLOTS = 16_384;
/** The gap between two pieces, px. */
const SLACK = 3;
const SCATTERED_RANGES = 16;

export function wrongBar({ bar, cards, layout }: ShardsScene, simulation: Simulation): string[] {
  const { slotted, named, isUp, cluster } = truthOf(simulation);
  if (!slotted) return bar.length > 0 ? ['there is a bar without slots'] : [];
  if (!layout.bar) return ['there is no bar'];
  const { left, right } = layout.bar;
  const isAt = (x: number, slot: number): boolean =>
    Math.abs(left + ((right - left) * slot) / SLOTS - x) <= SLACK;
  const tables = named('node')
    .filter(isUp)
    .map((name) => cluster(name).ownership);
  /** An owner without a card may have any colour that is not nobody's. */
  function hasColour(id: number, shard: number): boolean {
    const owner = named('node').find((name) => cluster(name).id === id);
    if (owner === undefined) return shard < 0;
    return shard >= 0 && shard === (cards.find(({ name }) => name === owner)?.shard ?? shard);
  }
  // While the slots without an owner are scattered, the bar says only that there are some.
  const isScattered = tables.some(
    (table) => table.firsts.filter((slot) => hasColour(ownerOf(table, slot), -1)).length > SCATTERED_RANGES,
  );
  if (isScattered && bar.length === 1 && bar[0]?.shard === -1) return [];
  const edges = new Set([
    ...tables.flatMap(({ firsts }) => firsts),
    ...bar.flatMap(({ first, last }) => [first, (last + 1) % SLOTS]),
  ]);
  return [
    ...[...edges].flatMap((slot) => {
      const [piece, second] = bar.filter(({ first, last }) => first <= slot && slot <= last);
      if (!piece || second) return `slot ${slot} is not in exactly one piece`;
      const isTrue =
        tables.length === 0 || tables.some((table) => hasColour(ownerOf(table, slot), piece.shard));
      return isTrue ? [] : `slot ${slot} has not its owner's colour`;
    }),
    ...bar.flatMap(({ first, last, box }) =>
      isAt(box.left, first) && isAt(box.right, last + 1) ? [] : `${first}–${last} is misplaced`,
    ),
  ];
}

/** The names in a card and the number after them add up to its count. */
export const wrongNumbers = ({ cards, texts }: ShardsScene): string[] =>
  cards.flatMap(({ name, count, keys }) => {
    const rest = texts.find(({ key }) => key === `more ${name}`)?.text;
    const named = keys.filter(({ state }) => state !== 'gone').length;
    return !rest || named + Number(rest.replaceAll(/\D/g, '')) === count
      ? []
      : `${name} has ${count} keys, not ${named} and ${rest}`;
  });

/** A picture without room for all follows its subject, and a server that stands apart may have joined meanwhile. */
export const isComparable = (before: ShardsScene, now: ShardsScene): boolean =>
  before.layout.hidden + now.layout.hidden === 0 &&
  before.cards.length === now.cards.length &&
  before.layout.cards.every(({ isApart }) => !isApart);

const rowsOf = ({ layout }: ShardsScene): number => new Set(layout.cards.map(({ row }) => row)).size;

/** Whether a migrating replica changes the number of rows. Without zones, it may take a row that was kept free. */
function changesRows(before: ShardsScene, now: ShardsScene, migrant: string): boolean {
  const { zones, grid } = before.layout;
  const row = now.layout.cards.find(({ name }) => name === migrant)?.row ?? 0;
  const lowest = Math.max(...before.cards.map(({ box }) => box.bottom));
  const takesFreeRow = zones.length === 0 && row === rowsOf(before) && grid.bottom > lowest + 1;
  return rowsOf(before) !== rowsOf(now) && !takesFreeRow;
}

/** Returns a box with its sides scaled about the middle of the stage. */
const scaled = (box: Box, factor: number, middle: number): Box => ({
  ...box,
  left: middle + (box.left - middle) * factor,
  right: middle + (box.right - middle) * factor,
});

/**
 * With another number of rows, the other servers keep their columns and their order. The whole picture may shrink
 * for more rows, or grow for fewer.
 */
function wrongOrder(before: ShardsScene, now: ShardsScene, migrant: string): string[] {
  const { em, width } = now.layout;
  if ((em - before.layout.em) * (rowsOf(now) - rowsOf(before)) > 0)
    return ['the scale changes in the same direction as the rows'];
  const othersIn = ({ cards, layout }: ShardsScene) =>
    new Map(
      cards.flatMap(({ name, box }) =>
        name === migrant ? [] : [[name, scaled(box, em / layout.em, width / 2)] as const],
      ),
    );
  const gap = before.cards.find(({ name }) => name === migrant)?.box;
  const below = before.cards.filter(({ box }) => box.left === gap?.left && box.top > gap.top);
  return reorderedBoxes(
    othersIn(before),
    othersIn(now),
    below.map(({ name }) => name),
  );
}

const labelledBoxesOf = ({ cards, layout }: ShardsScene): LabelledBoxes => ({
  boxes: new Map(cards.map(({ name, box }) => [name, box])),
  labelled: [...layout.labels.keys()],
});

export function wrongPlaces(before: ShardsScene, now: ShardsScene, note: Note): string[] {
  const boxIn = ({ cards }: ShardsScene, of: string) => cards.find(({ name }) => name === of)?.box;
  // A master that has given away all its slots joins another shard.
  if (note.type === 'demoted' && boxIn(before, note.process)?.left !== boxIn(before, note.master)?.left)
    return [];
  const hasOtherRows = note.type === 'replicaMigrated' && changesRows(before, now, note.process);
  const isOwner = (of: string) => now.nodes.some(({ name, slots }) => name === of && slots !== '');
  const misplaced = now.cards.flatMap(({ name, box }) => {
    if (note.type === 'replicaMigrated' && name === note.process)
      return box.left === boxIn(now, note.master)?.left
        ? []
        : `${name} is not in the column of ${note.master}`;
    if (hasOtherRows) return [];
    const old = boxIn(before, name);
    if (hasFittedLabels(name, labelledBoxesOf(before), labelledBoxesOf(now))) return [];
    // Without zones, a new owner changes places with the top of its column.
    const isSwapped =
      now.layout.zones.length === 0 &&
      box.left === boxIn(now, note.process)?.left &&
      note.type !== 'replicaMigrated';
    // An old master that has kept a slot keeps the top too.
    const hasOwnerAbove = now.cards.some(
      (card) => card.box.left === box.left && card.box.top < box.top && isOwner(card.name),
    );
    if (
      isSwapped &&
      isOwner(name) &&
      !hasOwnerAbove &&
      note.type === 'promoted' &&
      name === note.process &&
      now.cards.some((card) => card.box.top < box.top)
    )
      return `${name} is not at the top after its promotion`;
    const hasTakenPlace = before.cards.some(
      (card) =>
        card.box.left === box.left && card.box.top === box.top && boxIn(now, card.name)?.top !== box.top,
    );
    return old?.left === box.left && (old.top === box.top || (isSwapped && hasTakenPlace))
      ? []
      : `${name} moves at ${note.type} of ${note.process}`;
  });
  return [...misplaced, ...(hasOtherRows ? wrongOrder(before, now, note.process) : [])];
}
