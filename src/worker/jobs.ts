// Jobs compute a run of their own from start to end, and show nothing on the way: a transcript, the samples of a chart, or trials.
import { sample } from '../analysis/study/series';
import { runTrial } from '../analysis/study/trial';
import { isMistake, runTranscript } from '../runs/transcript';
import type { Script } from '../runs/transcript';
import type { CarriedOut, FromWorker, ToWorker } from './protocol';

export type Job = Extract<ToWorker, { type: 'script' | 'study' | 'chart' }>;

export const isJob = (message: ToWorker): message is Job =>
  message.type === 'script' || message.type === 'study' || message.type === 'chart';

export function runJob(job: Job): FromWorker {
  const { run } = job;
  if (job.type === 'script') return { type: 'scripted', run, done: runScript(job.script) };
  if (job.type === 'chart') return { type: 'charted', run, samples: sample(job.course) };
  return { type: 'studied', run, outcomes: job.seeds.map((seed) => runTrial(job.plan, seed)) };
}

function runScript(script: Script): CarriedOut {
  const finished = runTranscript(script);
  if (isMistake(finished)) return { mistake: finished };
  const { triple, instants, acted, missed, hash } = finished;
  return { triple, instants, acted, missed, hash };
}
