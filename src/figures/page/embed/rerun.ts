// Computes a transcript's run for a new value of a slider. If the setting can change the timeline, one reused
// worker runs the transcript again. That worker is closed when the slider has been idle for a while.
import type { Script } from '../../../runs/transcript/index.ts';
import { hasSameTimeline } from '../../../runs/transcript/sameTimeline.ts';
import { runTranscriptOn } from '../../../worker/page/backgroundJobs.ts';
import type { TranscriptResult } from '../../../worker/protocol.ts';
import { startEngine } from '../../../worker/page/startEngine.ts';
import { createEngineQueue } from '../maker/engineQueue.ts';

const WORKER_IDLE_MS = 20_000;

const queue = createEngineQueue(() => startEngine('core'));
const neverAborted = new AbortController().signal;
let timer = 0;

/**
 * Runs a transcript with new settings. `before` is its result with other settings. If the timeline can be
 * reused from there, nothing is run, and the result has no hints and no hash.
 */
export async function rerun(script: Script, before?: TranscriptResult): Promise<TranscriptResult> {
  if (before && 'triple' in before && hasSameTimeline(script, before.triple.config))
    return { ...before, hints: [], hash: '', triple: { ...before.triple, ...script.world } };
  clearTimeout(timer);
  try {
    const done = await queue.run((engine) => runTranscriptOn(engine, script), neverAborted);
    timer = window.setTimeout(() => queue.close(), WORKER_IDLE_MS);
    return done;
  } catch (error) {
    queue.close();
    throw error;
  }
}
