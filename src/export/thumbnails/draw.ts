// A moment of a scenario as a picture without words. Boundary: the build calls it; the page gets only the result.
import { parseConfig } from '../../engine';
import type { Action, Config, Instant } from '../../engine';
import { catalogue } from '../../i18n/en';
import type { PresetName } from '../../runs/share/preset';
import { presetNamed } from '../../runs/share/presets';
import { createDrawer, stagePrinter } from '../../scene/stage/still';
import { stageViews } from '../../scene/views';
import { inputFrom } from '../figure/moment';
import { watch } from '../figure/watch';
import { carryOut } from '../figure/work';

export const SIZE = { width: 560, height: 340 } as const;

export interface Shot {
  readonly view: keyof typeof stageViews;
  /** Seconds after the scenario's opening. */
  readonly after: number;
  readonly actions?: readonly (readonly [after: number, action: Action])[];
}

export function drawThumbnail(scenario: PresetName, { view: name, after, actions = [] }: Shot) {
  const preset = presetNamed(scenario);
  if (!preset) throw new Error(`no scenario ${scenario}`);
  const instant = (seconds: number) => Math.round(preset.from + seconds * 1_000_000) as Instant;
  const timeline = [
    ...preset.timeline,
    ...actions.map(([seconds, action]) => ({ at: instant(seconds), action })),
  ];
  const watcher = watch({ config: parseConfig(preset.config) as Config, seed: preset.seed, timeline }, null);
  const printer = stagePrinter('target');
  const view = stageViews[name];
  const draw = createDrawer(SIZE, printer, view);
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
