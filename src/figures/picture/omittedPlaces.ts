// Finds the zones, hosts and servers that a figure does not show, so that its author can be warned. Pure.
import { zoneName } from '../../i18n/texts/stage/stage.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import type { Scene } from '../../scene/diagram/shapes.ts';
import { isNamedHost } from '../../scene/diagram/zones.ts';
import type { StageView } from '../../scene/stage/view.ts';

/**
 * Returns the titles, such as "zone a", of the zones and named hosts that neither the view nor a label shows.
 * The names of the nodes that had no room follow. Only the nodes that the figure is about count.
 */
export function omittedPlacesIn(scene: Scene, { nodes, only, texts }: StageInput, view: StageView): string[] {
  const shown = new Set(view.placesShown?.(scene));
  const labelParts = new Set(
    scene.nodes.flatMap(({ label }) => label?.lines.flatMap(({ text }) => text.split(' · ')) ?? []),
  );
  const wanted = nodes.filter(({ name }) => only?.includes(name) ?? true);
  const zones = wanted.flatMap(({ zone }) =>
    zone === null || shown.has(zone) || shown.has(zoneName(zone)) ? [] : texts.place(zoneName(zone), null),
  );
  const hosts = wanted.flatMap(({ host }) =>
    host === null || !isNamedHost(host) || shown.has(host) ? [] : texts.place(null, host),
  );
  const hidden = wanted.flatMap(({ name }) =>
    view.leavesOutNodes && !scene.layout.positions.has(name) ? name : [],
  );
  return [...[...new Set([...zones, ...hosts])].filter((title) => !labelParts.has(title)), ...hidden];
}
