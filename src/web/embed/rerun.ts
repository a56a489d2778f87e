// A slider carries out its figure's transcript at each notch. One engine does that, and ends when the slider rests.
import type { Script } from '../../runs/transcript';
import { carryOutOn } from '../../worker/background';
import type { CarriedOut } from '../../worker/protocol';
import { startEngine } from '../../worker/start';
import { createEngineQueue } from '../panels/figure/engineQueue';

const REST_MS = 20_000;

const queue = createEngineQueue(startEngine);
const never = new AbortController().signal;
let timer = 0;

export async function rerun(script: Script): Promise<CarriedOut> {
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
