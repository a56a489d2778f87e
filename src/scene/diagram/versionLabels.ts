// The version of each node in a world that has several: behind its role, or as a number alone beside a node without a label.
// Boundary: pure. The simulated versions all differ in their numbers.
import { versionName } from '../../engine/versions';
import { boxesOf } from './gaps';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';
import type { NodeShape } from './shapes';
import type { NodeView } from './stage';
import type { StatusContext } from './status';

/** Px from a node's edge. Further away, the number would seem to belong to another. */
const NEAR = 18;

const numberOf = ({ version }: NodeView): string => versionName(version).replace(/^\S+ /, '');

/** On a lower stage (px), a long label would reach the buttons in its corners. */
const LOW = 300;

/** The longest wording first. */
export const rolesWithVersion = (role: string, node: NodeView, height: number): readonly string[] => [
  ...(height < LOW ? [] : [`${role} · ${versionName(node.version)}`]),
  `${role} · ${numberOf(node)}`,
  numberOf(node),
];

export function withBareVersions(shapes: NodeShape[], { nodes }: StatusContext, drawn: Drawn): NodeShape[] {
  const { layout, type, measure } = drawn;
  if (layout.detail !== 'labels' || shapes.every(({ label }) => label)) return shapes;
  const taken = shapes.flatMap(({ label }) => (label ? boxesOf(label, drawn) : []));
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: layout.geometry.ring } };
  return shapes.map((shape) => {
    const node = nodes.get(shape.name);
    if (shape.label || !node) return shape;
    const text = numberOf(node);
    const size = { width: measure(text, 'strong', type.title), height: type.title };
    const near = (around: typeof outside) => roomNear(shape, size, { taken, around, reach: shape.r + NEAR });
    const box = near(outside) ?? near(onTrack);
    if (!box) return shape;
    taken.push(box);
    const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
    return { ...shape, label: { anchor: 'middle', x, y, lines: [{ text, tone: 'ink' }] } };
  });
}
