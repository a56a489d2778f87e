// Runs background jobs in the engine's worker: running or printing a transcript, sampling a chart, and
// trials. A job computes its own run from start to end, and sends no frames.
import { sample } from '../runs/study/series';
import type { Outcome } from '../runs/study/outcome';
import { describeMistake, isMistake, runTranscript } from '../runs/transcript';
import type { Script } from '../runs/transcript';
import { readableTranscript } from '../runs/transcript/readable';
import { runnerOf } from '../runs/study/runner';
import type { TranscriptResult, FromWorker, ToWorker } from './protocol';

export type Job = Extract<ToWorker, { type: 'script' | 'print' | 'study' | 'chart' }>;

export const isJob = (message: ToWorker): message is Job =>
  ['script', 'print', 'study', 'chart'].includes(message.type);

export function runJob(job: Job, post?: (message: FromWorker) => void): FromWorker {
  const { run } = job;
  const tell = (percent: number): void => post?.({ type: 'scripting', run, percent });
  if (job.type === 'script') return { type: 'scripted', run, done: runScript(job.script, tell) };
  if (job.type === 'print')
    return { type: 'printed', run, transcript: readableTranscript(job.triple, job.triple.marks) };
  if (job.type === 'chart') return { type: 'charted', run, samples: sample(job.course) };
  return { type: 'studied', run, outcomes: runTrials(job.transcript, job.seeds) };
}

/**
 * Runs a transcript once for each seed. Throws if it has a mistake: the page generates these transcripts, so
 * that is a bug.
 */
function runTrials(transcript: string, seeds: readonly number[]): readonly Outcome[] {
  const runner = runnerOf(transcript);
  return seeds.map((seed) => {
    const outcome = typeof runner === 'function' ? runner(seed) : runner;
    if ('seed' in outcome) return outcome;
    throw new Error(describeMistake(outcome));
  });
}

/** A running transcript reports its progress after this many lines. A shorter one reports none. */
const LINES_BETWEEN_REPORTS = 500;

function runScript(script: Script, tell: (percent: number) => void): TranscriptResult {
  let done = 0;
  const finished = runTranscript(script, {
    onLine(line) {
      if (++done % LINES_BETWEEN_REPORTS === 0) tell(Math.floor((100 * done) / script.lines.length));
      return line;
    },
  });
  if (isMistake(finished)) return { mistake: finished };
  const { triple, instants, acted, missed, hints, hash } = finished;
  return { triple, instants, acted, missed, hints, hash };
}
