// The table of prerendered first screens, each with its URL rule, its run, the instant that is drawn, and its
// view.
// Boundary: runs in the build. write.ts draws them, and boot.ts chooses one.
import { create } from '../../engine/index.ts';
import type { TimedAction } from '../../engine/index.ts';
import type { FigureRun } from '../../figures/picture/index.ts';
import { scriptOf } from '../../lessons/play/script.ts';
import { tourIn } from '../../lessons/tour.ts';
import { firstPresets, preloaded, presetFor } from '../../runs/scenarios/presets.ts';
import { TOUR, parseQuery } from '../../runs/urls/query.ts';
import { isMistake, runTranscript } from '../../runs/transcript/index.ts';
import type { StageView } from '../../scene/stage/view.ts';
import { PLAIN_SIZE, plainFlow } from '../../scene/plain/index.ts';
import { ring } from '../../scene/ring/index.ts';
import type { UrlRule } from '../../web/firstScreen/boot.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface FirstScreenSpec {
  /**
   * The URLs that show this screen, or null for a screen that appears only after a click on another screen's
   * button.
   */
  readonly address: UrlRule | null;
  /** Returns the run to draw. Its `at` is the instant that the screen shows. */
  readonly run: () => FigureRun;
  readonly view: StageView;
  /** The stage sizes that are prerendered. A stage of another size scales the nearest picture. */
  readonly sizes: readonly Size[];
}

export const KILL_TARGET = 'n1';

export const articleStageSize = { width: 720, height: 432 };

/**
 * The size of the stage on a small, a middle and a large phone, in an article, on a small laptop, on a tablet and
 * on a large laptop.
 */
const stageSizes = [
  { width: 375, height: 370 },
  { width: 390, height: 424 },
  { width: 390, height: 548 },
  articleStageSize,
  { width: 940, height: 470 },
  { width: 820, height: 520 },
  { width: 1059, height: 626 },
];

/** The URL parameters that change how a run is played or shown, but not its first picture. */
const playbackParameters = ['theme', 'lang', 'speed', 'autoplay', 'until', 'loop', 'problems'];
export const sceneParameters = [...Object.keys(parseQuery('')), 'class', 'live', TOUR].filter(
  (name) => !playbackParameters.includes(name),
);

const preset = presetFor(firstPresets.cluster);

function clusterRun(timeline: readonly TimedAction[]): FigureRun {
  const { config, seed } = preloaded(preset, null);
  return { config: create(config, seed).config, seed, timeline, at: preset.from };
}

function tourRun(): FigureRun {
  const [part] = tourIn('en').parts;
  const script = part && scriptOf(part, { steps: 0 });
  const done = script && !isMistake(script) ? runTranscript(script) : null;
  if (!done || isMistake(done)) throw new Error('the first part of the tour does not run');
  return { ...done.triple, at: done.triple.end };
}

const kill = { at: preset.from, action: { type: 'kill', id: KILL_TARGET } } as TimedAction;

export const firstScreenSpecs = {
  cluster: {
    address: {
      allows: { scenario: preset.name, deployment: 'cluster', seed: String(preset.seed), terms: 'master' },
    },
    run: () => clusterRun([]),
    view: ring,
    sizes: stageSizes,
  },
  killed: { address: null, run: () => clusterRun([kill]), view: ring, sizes: stageSizes },
  tour: {
    address: { allows: { [TOUR]: '', lesson: TOUR, step: '1' }, needsOneOf: [TOUR, 'lesson'] },
    run: tourRun,
    view: plainFlow,
    sizes: [PLAIN_SIZE],
  },
} satisfies Readonly<Record<string, FirstScreenSpec>>;
