// The nodes of the ring. Words that have no room in their label's place look for another. Pure.
import { wordedNodes } from '../diagram/nodes';
import type { NodeLabel, NodeShape } from '../diagram/shapes';
import { statusContextOf, toneOf } from '../diagram/status';
import type { SceneRequest } from '../diagram/view';
import { withBareNames } from './bareNames';
import { withBareRoles } from './bareRoles';
import type { RingLayout } from './shapes';
import { urgentLabels } from './urgent';
import { withBareVersions } from './versionLabels';

const asLost = (label: NodeLabel): NodeLabel => ({
  ...label,
  lines: label.lines.map((line, at) => (at === label.lines.length - 1 ? { ...line, tone: 'failed' } : line)),
});

export function ringNodes(request: Omit<SceneRequest<RingLayout>, 'exchange' | 'quiet'>): NodeShape[] {
  const { input, layout } = request;
  const world = statusContextOf(input, input.deployment);
  const all = wordedNodes(request, world);
  const changed = urgentLabels(layout.detail === 'bands' ? [] : all, { ...request, texts: input.texts });
  const shapes = all.map(({ shape }) => {
    const label = changed.has(shape.name) ? (changed.get(shape.name) ?? null) : shape.label;
    return { ...shape, label: label && shape.lost ? asLost(label) : label };
  });
  const drawn = { ...request, texts: input.texts };
  const well = all.flatMap(({ shape, status }) => (toneOf(status) === 'quiet' ? shape.name : []));
  const named = withBareNames(shapes, new Set(well), drawn);
  return withBareRoles(world.isMixed ? withBareVersions(named, world, drawn) : named, all, input, drawn);
}
