// The run at a notch of a slider. If the setting can change the timeline, one engine carries out the transcript again. It ends when the slider rests.
import type { Script } from '../../runs/transcript';
import { hasSameTimeline } from '../../runs/transcript/sameTimeline';
import { carryOutOn } from '../../worker/page/background';
import type { CarriedOut } from '../../worker/protocol';
import { startEngine } from '../../worker/page/start';
import { createEngineQueue } from '../panels/figure/engineQueue';

const REST_MS = 20_000;

const queue = createEngineQueue(startEngine);
const never = new AbortController().signal;
let timer = 0;

/** `before` is the same transcript under other settings. A run that takes its timeline from there has no hints and no hash. */
export async function rerun(script: Script, before?: CarriedOut): Promise<CarriedOut> {
  if (before && 'triple' in before && hasSameTimeline(script, before.triple.config))
    return { ...before, hints: [], hash: '', triple: { ...before.triple, ...script.world } };
  clearTimeout(timer);
  try {
    const done = await queue.run((engine) => carryOutOn(engine, script), never);
    timer = window.setTimeout(() => queue.close(), REST_MS);
    return done;
  } catch (error) {
    queue.close();
    throw error;
  }
}
