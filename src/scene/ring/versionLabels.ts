// The version of each node in a world that has several: behind its role, or alone beside a node without a label.
// Boundary: pure. Only where the name has no room does its number stand alone; the simulated versions all differ in that.
import { versionName } from '../../engine/versions';
import { boxesOf } from '../diagram/gaps';
import type { NodeShape } from '../diagram/shapes';
import type { StatusContext } from '../diagram/status';
import { numberOf } from '../diagram/versionLabels';
import { surroundingsOn } from './layout';
import type { Drawn } from './pill';
import { roomNear } from './room';

/** Px from a node's edge. Further away, the name would seem to belong to another. */
const NEAR = 18;

export function withBareVersions(shapes: NodeShape[], { nodes }: StatusContext, drawn: Drawn): NodeShape[] {
  const { layout, type, measure } = drawn;
  if (layout.detail !== 'labels' || shapes.every(({ label }) => label)) return shapes;
  const taken = shapes.flatMap(({ label }) => (label ? boxesOf(label, drawn) : []));
  const outside = surroundingsOn(layout);
  const onTrack = { ...outside, disc: { ...outside.disc, r: layout.geometry.ring } };
  return shapes.map((shape) => {
    const node = nodes.get(shape.name);
    if (shape.label || !node) return shape;
    const name = versionName(node.version);
    for (const texts of [[name], name.split(' '), [numberOf(node)]]) {
      const width = Math.max(...texts.map((text) => measure(text, 'strong', type.title)));
      const size = { width, height: type.title + (texts.length - 1) * type.line };
      const near = (around: typeof outside) =>
        roomNear(shape, size, { taken, around, reach: shape.r + NEAR });
      const box = near(outside) ?? near(onTrack);
      if (!box) continue;
      taken.push(box);
      const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
      const lines = texts.map((text) => ({ text, tone: 'ink' as const }));
      return { ...shape, label: { anchor: 'middle', x, y, lines } };
    }
    return shape;
  });
}
