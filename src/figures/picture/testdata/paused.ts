// A transcript as a paused page has it at its end, for tests of the picture.
import { create } from '../../../engine/index.ts';
import type { Simulation } from '../../../engine/index.ts';
import { catalogue as en } from '../../../i18n/en/index.ts';
import {
  describeMistake,
  isMistake,
  parseTranscript,
  runTranscript,
} from '../../../runs/transcript/index.ts';
import type { StageInput } from '../../../scene/diagram/input.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import type { Scene } from '../../../scene/diagram/shapes.ts';
import { createStageState, updateStageState } from '../../../scene/stage/stageState.ts';
import { estimateTextWidth } from '../../../scene/diagram/fontSizes.ts';
import type { StageView } from '../../../scene/stage/view.ts';
import { inputFrom, saidAt } from '../moment.ts';
import { watch } from '../watch.ts';
import { carryOut } from '../work.ts';

export function ran(lines: readonly string[]) {
  const script = parseTranscript(lines.join('\n'));
  const made: Simulation[] = [];
  const done = isMistake(script)
    ? script
    : runTranscript(script, {
        create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
      });
  if (isMistake(done)) throw new Error(describeMistake(done));
  return { ...done, simulation: made[0] as Simulation };
}

export function pausedIn<L extends Layout, S extends Scene<L>>(
  view: StageView<L, S>,
  lines: readonly string[],
  selection: string | null = null,
  size = { width: 1060, height: 670 },
  changes: Partial<StageInput> = {},
  follow: string | null = null,
) {
  const done = ran(lines);
  const watcher = watch(done.triple, follow);
  const staging = createStageState(size, estimateTextWidth, view);
  function* look() {
    const moment = yield* watcher.momentAt(done.instants.at(-1) ?? 0);
    const input = { ...inputFrom(moment, en), selection, ...changes };
    const data = yield* watcher.dataWith(
      view.wants?.(updateStageState(staging, input, 0).scene.layout) ?? {},
    );
    const { scene } = updateStageState(staging, { ...input, data }, 0);
    return { ...staging, scene, done, said: saidAt(moment, en, false) };
  }
  return carryOut(look());
}
