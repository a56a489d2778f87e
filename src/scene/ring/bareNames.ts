// A port that fits neither into its node nor into a label stands alone beside the node. Headlines name servers, so this
// matters more than roles and numbers of keys. Boundary: pure; runs after the labels have their places.
import { isLabName } from '../../engine/names';
import { boxesOf } from '../diagram/gaps';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';
import type { NodeLabel, NodeShape } from '../diagram/shapes';

/** Px from a node's edge. Further away, the name would seem to belong to another. */
const NEAR = 14;

const isNameless = ({ name, caption, label }: NodeShape): boolean =>
  isLabName(name) && caption !== name && !label?.lines.some(({ text }) => text.split(' · ').includes(name));

function named(shapes: readonly NodeShape[], drawn: Drawn): NodeShape[] {
  const { layout, type, measure } = drawn;
  const taken = shapes.flatMap(({ label }) => (label ? boxesOf(label, drawn) : []));
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: layout.geometry.ring } };
  return shapes.map((shape) => {
    if (shape.label || !isNameless(shape)) return shape;
    const size = { width: measure(shape.name, 'strong', type.title), height: type.title };
    const near = (around: typeof outside) => roomNear(shape, size, { taken, around, reach: shape.r + NEAR });
    const box = near(outside) ?? near(onTrack);
    if (!box) return shape;
    taken.push(box);
    const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
    const label: NodeLabel = { anchor: 'middle', x, y, lines: [{ text: shape.name, tone: 'ink' }] };
    return { ...shape, label };
  });
}

/** If that leaves room for more names, the labels of the nodes in `well` give way. */
export function withBareNames(shapes: NodeShape[], well: ReadonlySet<string>, drawn: Drawn): NodeShape[] {
  if (drawn.layout.detail !== 'labels' || !shapes.some(isNameless)) return shapes;
  const beside = named(shapes, drawn);
  if (!beside.some(isNameless)) return beside;
  const bare = shapes.map((shape) => (well.has(shape.name) ? { ...shape, label: null } : shape));
  const instead = named(bare, drawn);
  return instead.filter(isNameless).length < beside.filter(isNameless).length ? instead : beside;
}
