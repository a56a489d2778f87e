// On a stage that is too small for labels, a node still says its role, and a master its number of keys, where they fit.
// Boundary: pure; runs after the labels have their places. Room is kept for more digits, so nothing moves as the number grows.
import { boxesOf } from '../diagram/gaps';
import { gapTo } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { keyCountOf, widestOf } from '../diagram/keyCounts';
import { keysOf } from '../diagram/metrics';
import type { Worded } from '../diagram/nodes';
import { isServer } from '../diagram/servers';
import type { Line, NodeShape } from '../diagram/shapes';
import type { StageInput } from '../diagram/stage';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';

/** Px from a node's edge. Further away, the words would seem to belong to another. */
const NEAR = 30;
/** Px. On half a phone the track is so thin that words on it touch the ring. */
const NARROW = 220;
/** With more nodes, the same two words would fill the stage. */
const MOST_ROLES = 8;

interface Part {
  readonly line: Line;
  readonly width: number;
}

function countOf(name: string, input: StageInput, { type, measure }: Drawn): Part[] {
  const node = input.nodes.find((each) => each.name === name);
  if (!node || !isServer(node) || !keyCountOf(node, input)) return [];
  const keys = keysOf(node, input.metrics);
  const text = input.texts.data.keys(keys);
  const width = measure(input.texts.data.keys(widestOf(keys, 999)), 'plain', type.facts);
  return [{ line: { text, tone: 'quiet' }, width }];
}

/** A dead node and a candidate have marks of their own. */
function roleOf({ shape, titles }: Worded, { layout, type, measure }: Drawn): Part[] {
  const text = titles.at(-1);
  const hasRoom = layout.width >= NARROW && layout.seats.size <= MOST_ROLES && shape.caption !== '';
  if (!text || !hasRoom || shape.process === 'dead' || shape.votes) return [];
  return shape.role === 'master'
    ? [{ line: { text, tone: 'ink' }, width: measure(text, 'strong', type.title) }]
    : [{ line: { text, tone: 'quiet', aside: text }, width: measure(text, 'plain', type.facts) }];
}

export function withBareRoles(
  shapes: NodeShape[],
  all: readonly Worded[],
  input: StageInput,
  drawn: Drawn,
): NodeShape[] {
  const { layout, type } = drawn;
  if (layout.detail !== 'labels' || shapes.every(({ label }) => label)) return shapes;
  const taken = shapes.flatMap(({ label }) => (label ? boxesOf(label, drawn) : []));
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: layout.geometry.ring } };
  return shapes.map((shape, at) => {
    const worded = all[at];
    if (shape.label || !worded) return shape;
    const role = input.key ? [] : roleOf(worded, drawn); // the values of a followed key need the room
    const count = countOf(shape.name, input, drawn);
    const suits = (box: Box): boolean => shapes.every((other) => gapTo(box, other) >= gapTo(box, shape));
    for (const parts of [[...role, ...count], role].filter(({ length }) => length > 0)) {
      const width = Math.max(...parts.map((part) => part.width));
      const size = { width, height: type.facts + (parts.length - 1) * type.line };
      const near = (around: typeof outside) =>
        roomNear(shape, size, { taken, around, suits, reach: shape.r + NEAR });
      const box = near(outside) ?? (layout.width < NARROW ? null : near(onTrack));
      if (!box) continue;
      taken.push(box);
      const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
      const lines = parts.map(({ line }) => (role.length > 0 ? line : { ...line, aside: line.text }));
      return { ...shape, label: { anchor: 'middle', x, y, kept: box, lines } };
    }
    return shape;
  });
}
