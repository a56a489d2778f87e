// One run of a study: a transcript under one seed. Boundary: analysis/study/trial.ts measures it, threads.ts shares the runs out.
import type { Outcome } from '../../../analysis/study/plan';
import { startTrial } from '../../../analysis/study/trial';
import type { Trial } from '../../../analysis/study/trial';
import { isMistake, parseTranscript, runTranscript } from '../../../runs/transcript';
import type { Mistake, Script } from '../../../runs/transcript';

export type Runner = (seed: number) => Outcome | Mistake;

/** Reads a transcript once, to run it often. */
export function runnerOf(transcript: string): Runner | Mistake {
  const script = parseTranscript(transcript);
  if (isMistake(script)) return script;
  const actions = script.lines.flatMap(({ statement }) =>
    statement && 'action' in statement ? [statement.action] : [],
  );
  const whole = withFullLastWait(script);
  return (seed) => {
    const held: { trial?: Trial } = {};
    const finished = runTranscript(whole, {
      seed,
      create: ({ config }, listener) =>
        (held.trial = startTrial(config, seed, actions, (note) => listener.note?.(note))).simulation,
    });
    if (isMistake(finished)) return finished;
    if (!held.trial) throw new Error('the run has not begun');
    return held.trial.outcome();
  };
}

/** A last line `run until=promoted` would end the run just before the service is back, and every outage would count as endless. */
function withFullLastWait(script: Script): Script {
  const at = script.lines.findLastIndex(({ statement }) => statement);
  const last = script.lines[at];
  if (last?.statement?.type !== 'runUntilNote') return script;
  return {
    ...script,
    lines: script.lines.with(at, { ...last, statement: { type: 'runFor', wait: last.statement.within } }),
  };
}
