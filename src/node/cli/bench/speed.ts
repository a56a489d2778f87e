// The speed of the engine: wall time of a whole run, from `create` to its last instant, in a new process without warm-up or V8
// flags. The median of five processes counts.
import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { create } from '../../../engine';
import type { Instant } from '../../../engine/record';
import { elapsedMs, median } from './measure';
import type { Report } from './measure';
import { SEED, fixedRuns } from './runs';
import type { FixedRun } from './runs';

const PROCESSES = 5;

/** The variable in which a child process gets its job. */
export const JOB = 'HASHSLOT_BENCH_JOB';

interface Job {
  readonly run: FixedRun;
  /** The built `hashslot/engine` of another version. */
  readonly engine?: string;
}

/** In the child process: simulated seconds a second. */
export async function rateOf(job: string): Promise<number> {
  const { run, engine } = JSON.parse(job) as Job;
  const version = engine
    ? ((await import(/* @vite-ignore */ pathToFileURL(engine).href)) as { create: typeof create })
    : { create };
  const ms = elapsedMs(() => {
    const simulation = version.create(run.config, SEED);
    if (run.kills) simulation.act({ type: 'kill', id: 'n1' });
    simulation.runUntil((run.seconds * 1_000_000) as Instant);
  });
  return (run.seconds * 1000) / ms;
}

function inNewProcess(job: Job): number {
  const env = { ...process.env, [JOB]: JSON.stringify(job) };
  return Number(execFileSync(process.execPath, process.argv.slice(1), { env, encoding: 'utf8' }));
}

/** Another version takes turns with this one, so that a change in the computer's speed hits both. */
export function measureSpeed(report: Report, against?: string): void {
  for (const run of fixedRuns) {
    const rounds = Array.from({ length: PROCESSES }, () => ({
      own: inNewProcess({ run }),
      other: against ? inNewProcess({ run, engine: against }) : NaN,
    }));
    report(`rate-${run.name}`, median(rounds.map(({ own }) => own)), 'simulated-s/s');
    if (against) report(`ratio-${run.name}`, median(rounds.map(({ own, other }) => own / other)), 'ratio');
  }
}
