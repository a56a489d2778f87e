// Compares the squares, vessels and outlines with the servers' memories, and with the run's notes.
// Boundary: it reads the scale from the caption, as a person does.
import type { Note, Simulation } from '../../../src/engine/index.ts';
import { memoryUse } from '../../../src/engine/server/index.ts';
import type { ShardsScene, SquaresShape } from '../../../src/scene/shards/shapes.ts';
import { truthOf } from '../claims/labels/truth.ts';
import type { Memories } from './keys.ts';
import type { Peaks } from './peaks.ts';

const BYTES: Readonly<Record<string, number>> = { KB: 2 ** 10, MB: 2 ** 20 };
/** The caption states two digits of a size. */
const STATED_ERROR = 0.051;

const captionOf = ({ texts }: ShardsScene): string => texts.find(({ key }) => key === 'caption')?.text ?? '';
const numberIn = (text = ''): number => Number(text.replaceAll(',', '') || NaN);

function wrongKeyCount({ server, count }: SquaresShape, scene: ShardsScene, keys: number): string[] {
  if (keys === 0 && count === 0) return []; // on any scale
  const scale = numberIn(/= ([\d,]+) key/.exec(captionOf(scene))?.[1]);
  const excess = count * scale - keys;
  return excess >= 0 && excess < scale
    ? []
    : [`${server} has ${keys} keys, not ${count} squares of ${scale}`];
}

/** The level is the used memory, the base is what no key takes, and the rim is the limit. */
function wrongLevel(shape: SquaresShape, scene: ShardsScene, keys: number, simulation: Simulation): string[] {
  const { server: name, base, count, unit, columns, pitch, y } = shape;
  const server = truthOf(simulation).server(name);
  const { total, dataset, tables } = memoryUse(server);
  const overhead = tables.reduce((rest, { main, expires }) => rest - main - expires, total - dataset);
  const { maxmemory } = server.parameters;
  const [, amount, size = ''] = /≈ ([\d,.]+) ([KM]B)/.exec(captionOf(scene)) ?? [];
  const stated = numberIn(amount) * (BYTES[size] ?? NaN);
  const areaTop = scene.layout.cards.find((card) => card.name === name)?.squares?.top ?? 0;
  // A server that is a little beyond its limit may have no room for that part.
  const isBrimful = (base + count) % columns === 0 && y - ((base + count) / columns + 1) * pitch < areaTop;
  const missing = total - (base + count) * unit;
  const vessel = scene.vessels.find((each) => each.server === name);
  const rim = vessel ? ((y - vessel.box.top) / pitch) * columns * unit : 0;
  const claims = {
    'its level is its used memory':
      Math.abs(missing) <= unit || (isBrimful && missing > 0 && missing <= total / 10 + 1),
    'its base is its overhead':
      Math.abs(base * unit - Math.min(overhead, total - Math.max(0, missing))) <= 2 * unit,
    'it has squares if it has keys': count > 0 === keys > 0,
    'the caption states the scale': count === 0 || Math.abs(stated / unit - 1) <= STATED_ERROR,
    'it has a rim if it has a limit': Boolean(vessel) === maxmemory > 0,
    'its rim is in the row of its limit': rim >= maxmemory * 0.998 && rim < maxmemory + columns * unit,
    'its rim is in its area': !vessel || vessel.box.top >= areaTop - 1,
  };
  return Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : `${name}: not true that ${claim}`));
}

export function wrongSquares(scene: ShardsScene, memories: Memories, simulation: Simulation): string[] {
  const { squares, cards, layout } = scene;
  const isOneScale =
    new Set(squares.map(({ unit, pitch, columns }) => `${unit} ${pitch} ${columns}`)).size <= 1;
  const wrong = squares.flatMap((shape) => {
    const { server, base, count, outlines, columns, pitch, x, y } = shape;
    // A dead cache has only outlines.
    const keys = memories.get(server)?.keys.length ?? (outlines > 0 ? 0 : NaN);
    const { right = 0, top = 0, bottom = 0 } = cards.find(({ name }) => name === server)?.box ?? {};
    const level = y - Math.ceil((base + count + outlines) / columns) * pitch;
    return [
      ...(layout.hasVessels ? wrongLevel(shape, scene, keys, simulation) : wrongKeyCount(shape, scene, keys)),
      ...(x + columns * pitch <= right && y <= bottom && level >= top
        ? []
        : [`the squares of ${server} leave its card`]),
    ];
  });
  return isOneScale ? wrong : [...wrong, 'the servers have different squares'];
}

/**
 * Only a server that has given keys away has outlines, or a cache up to the most keys that it had: `cachePeaks`.
 * Only a server that has changed masters has an old place.
 */
export function wrongTraces(
  { squares, texts }: ShardsScene,
  notes: readonly Note[],
  cachePeaks: Peaks,
): string[] {
  const hasGivenKeys = (name: string): boolean =>
    notes.some((note) =>
      note.type === 'slotsTakenOver'
        ? note.from === name
        : note.type === 'keyMigrated' && note.process === name,
    );
  const hasMoved = (name: string): boolean => notes.some((note) => note.process === name && 'master' in note);
  return [
    ...squares.flatMap(({ server, count, outlines, unit }) =>
      outlines > 0 &&
      !hasGivenKeys(server) &&
      count + outlines > Math.ceil((cachePeaks.get(server) ?? 0) / unit)
        ? `no key has left ${server}`
        : [],
    ),
    ...texts.flatMap(({ text }) => {
      const name = /^(\S+) was here$/.exec(text)?.[1];
      return name && !hasMoved(name) ? `${name} has not moved` : [];
    }),
  ];
}
