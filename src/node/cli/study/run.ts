// One run of a study: a transcript under one seed, up to the instant after which nothing would change the figures any more.
// Boundary: one run. threads.ts shares them out, study/observe.ts measures.
import { create } from '../../../engine';
import type { Config } from '../../../engine';
import { observe, observed } from '../../../analysis/study/observe';
import type { Observer, Result } from '../../../analysis/study/observe';
import { SETTLED } from '../../../analysis/study/trial';
import { isMistake, parseTranscript, runTranscript } from '../../../runs/transcript';
import type { Mistake, Script } from '../../../runs/transcript';

export type Runner = (seed: number) => Result | Mistake;

/** Reads a transcript once, to run it often. */
export function runnerOf(transcript: string): Runner | Mistake {
  const script = parseTranscript(transcript);
  if (isMistake(script)) return script;
  const actions = script.lines.filter(({ statement }) => isAction(statement)).length;
  const endsEarly = isFinal(script);
  return (seed) => {
    const held: { observer: Observer | null } = { observer: null };
    const finished = runTranscript(script, {
      seed,
      create(world) {
        const simulation = create(world.config, world.seed, {
          listener: { note: (note) => held.observer?.hear(note) },
        });
        const observer = observe(simulation);
        held.observer = observer;
        return observed(
          simulation,
          observer,
          (acted) => endsEarly && acted === actions && observer.settledFor() >= SETTLED,
        );
      },
    });
    if (isMistake(finished)) return finished;
    if (!held.observer) throw new Error('the run has not begun');
    return held.observer.result();
  };
}

type Statement = Script['lines'][number]['statement'];

const isAction = (statement: Statement): boolean => statement?.type === 'act' || statement?.type === 'actAt';

/** What these take away stays away, and is missed at once. Other actions may have an effect long after all have agreed. */
const final: ReadonlySet<string> = new Set(['kill', 'unplug', 'freeze', 'workload']);

/** Whether all that agree after the last action will agree for ever. If messages are slow or lost, they may fall out again. */
function isFinal({ world, lines }: Script): boolean {
  const isHarmless = lines.every(
    ({ statement }) => !statement || !('action' in statement) || final.has(statement.action.type),
  );
  return isHarmless && isPrompt(world.config);
}

function isPrompt(config: Config): boolean {
  const timeoutMs =
    config.deployment === 'cluster' ? config['cluster-node-timeout'] : config['down-after-milliseconds'];
  const slowest = config.latency + config.jitter + config['command-time'];
  return config.formed && config.loss === 0 && config.duplicate === 0 && slowest * 10 <= timeoutMs * 1000;
}
