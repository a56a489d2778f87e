// Test helpers that draw Shards at the end of a transcript, with the frame that a paused page gets.
import { catalogue as en } from '../../../i18n/en/index.ts';
import {
  describeMistake,
  isMistake,
  parseTranscript,
  runTranscript,
} from '../../../runs/transcript/index.ts';
import { estimateTextWidth, fontSizesFor } from '../../../scene/diagram/fontSizes.ts';
import type { Typography } from '../../../scene/diagram/fontSizes.ts';
import type { StageInput } from '../../../scene/diagram/input.ts';
import { shards } from '../../../scene/shards/index.ts';
import type { ShardsScene } from '../../../scene/shards/shapes.ts';
import { createStageState } from '../../../scene/stage/stageState.ts';
import { drawVirtualSvg } from '../../../scene/stage/still.ts';
import { inputFrom } from '../moment.ts';
import { watch } from '../watch.ts';
import { carryOut } from '../work.ts';

export function afterFollowing(key: string | null, ...lines: readonly string[]): StageInput {
  const script = parseTranscript(lines.join('\n'));
  const done = isMistake(script) ? script : runTranscript(script, {});
  if (isMistake(done)) throw new Error(describeMistake(done));
  const watcher = watch(done.triple, key);
  const end = done.instants.at(-1) ?? 0;
  function* look() {
    const moment = yield* watcher.momentAt(end);
    const servers = moment.facts.nodes.map(({ name }) => name);
    return {
      ...inputFrom(moment, en),
      data: yield* watcher.dataWith({ placement: { servers }, evictions: true }),
    };
  }
  return carryOut(look());
}

export const after = (...lines: readonly string[]): StageInput => afterFollowing(null, ...lines);

export const stages = {
  laptop: { width: 1060, height: 670, theme: 'auto', hasField: true },
  phone: { width: 390, height: 330, theme: 'auto', hasField: true },
  projector: { width: 1280, height: 540, theme: 'slide', hasField: false },
} as const;

export function drawn(input: StageInput, stage: keyof typeof stages = 'laptop') {
  const { theme, hasField, ...size } = stages[stage];
  const staging = createStageState(size, estimateTextWidth, shards);
  const sheet = drawVirtualSvg(staging, {
    ...input,
    hasField,
    isPlayground: true,
    settings: { ...input.settings, theme },
  });
  return { ...sheet, streams: staging.streams };
}

/** Returns the fonts of a scene, which is scaled with its text. */
export const lettersOf = ({ layout }: ShardsScene): Typography => ({
  type: layout.type ?? fontSizesFor(layout.width, 'auto'),
  measure: estimateTextWidth,
});

export const textsOf = ({ texts }: ShardsScene): string[] => texts.map(({ text }) => text);
