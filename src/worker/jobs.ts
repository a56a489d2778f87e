// Runs background jobs in the engine's worker: running or printing a transcript, sampling a chart, tracing
// messages, trials and comparisons. A job computes its own run from start to end, and sends no frames.
import { countOrders } from '../runs/comparison/countOrders.ts';
import { measurePair } from '../runs/comparison/measurePair.ts';
import { sample } from '../runs/study/series.ts';
import type { Outcome } from '../runs/study/outcome.ts';
import { describeMistake, isMistake, runTranscript } from '../runs/transcript/index.ts';
import type { Script } from '../runs/transcript/index.ts';
import { copyRun } from '../runs/transcript/copy.ts';
import { readableTranscript } from '../runs/transcript/readable.ts';
import { runnerOf } from '../runs/study/runner.ts';
import { panicMessageOf } from './bugReport.ts';
import { namelessBug } from './namelessBug.ts';
import type { TranscriptResult, FromWorker, Job } from './protocol.ts';
import type { HostOptions, Jobs } from './runHost.ts';
import { createTracer } from './trace/tracer.ts';

export function createJobs(post: HostOptions['post']): Jobs {
  const trace = createTracer();
  function runJob(job: Job): FromWorker {
    const { run } = job;
    const tell = (percent: number): void => post({ type: 'scripting', run, percent });
    switch (job.type) {
      case 'script':
        return { type: 'scripted', run, done: runScript(job.script, tell) };
      case 'print':
        return { type: 'printed', run, transcript: readableTranscript(job.triple, job.triple.marks) };
      case 'chart':
        return { type: 'charted', run, samples: sample(job.course) };
      case 'study':
        return { type: 'studied', run, outcomes: runTrials(job.transcript, job.seeds) };
      case 'compare':
        return { type: 'compared', run, result: measurePair(job.trial) };
      case 'countOrders':
        return { type: 'ordersCounted', run, result: countOrders(job.trial) };
      case 'trace':
        return { type: 'traced', run, trace: trace(job.wanted) };
    }
  }
  return { run: runJob, reportBug: (bug) => post(panicMessageOf(bug, copyRun, namelessBug)) };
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
  const { triple, instants, acted, processes, missed, hints, hash } = finished;
  return { triple, instants, acted, processes, missed, hints, hash };
}
