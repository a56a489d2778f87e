// A moment of a scenario as a picture without words. Boundary: the build calls it; the page gets only the result.
import { parseConfig } from '../../engine';
import type { Config, Instant } from '../../engine';
import { catalogue } from '../../i18n/en';
import { defaultView } from '../../runs/share/defaultView';
import { presetFor } from '../../runs/share/presets';
import type { Topic } from '../../runs/share/topics';
import { createStillRenderer, stagePrinter } from '../../scene/stage/still';
import { stageViews } from '../../scene/views';
import { inputFrom } from '../figure/moment';
import { watch } from '../figure/watch';
import { carryOut } from '../figure/work';

export const SIZE = { width: 560, height: 340 } as const;

/** Draws the picture of a topic's card, in the view in which the playground opens its scenario. */
export function drawThumbnail({ scenario, thumbnail: { after, actions = [] } }: Topic) {
  const preset = presetFor(scenario);
  const instant = (seconds: number) => Math.round(preset.from + seconds * 1_000_000) as Instant;
  const timeline = [
    ...preset.timeline,
    ...actions.map(([seconds, action]) => ({ at: instant(seconds), action })),
  ];
  const watcher = watch({ config: parseConfig(preset.config) as Config, seed: preset.seed, timeline }, null);
  const printer = stagePrinter('target');
  const view = stageViews[defaultView({ config: preset.config, scenario })];
  const draw = createStillRenderer(SIZE, printer, view);
  function* shoot() {
    const input = { ...inputFrom(yield* watcher.momentAt(instant(after)), catalogue), exchanges: [] };
    const wanted = view.wants?.(draw(input).scene.layout);
    return draw(wanted ? { ...input, data: yield* watcher.dataWith(wanted) } : input);
  }
  const { layers, scene } = carryOut(shoot());
  const body = layers
    .flat()
    .join('')
    .replaceAll(/<text\b.*?<\/text>/gs, '');
  return { scene, svg: printer.file({ ...SIZE, title: '', body }) };
}
