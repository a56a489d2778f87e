// Lets the blocks of a site share what was simulated. A translated block has other headlines, but the same run.
import { isMistake, runTranscript } from '../../runs/transcript/index.ts';
import type { FinishedTranscript, Mistake, Script } from '../../runs/transcript/index.ts';
import type { Query } from '../../runs/urls/query.ts';
import type { AnswerCache } from '../picture/index.ts';

interface BlockRun extends Pick<FinishedTranscript, 'triple' | 'instants' | 'hints'> {
  /** The times (µs) of all notes of the type that the block's `until` option names. */
  readonly noteInstants: readonly number[];
}

export interface RunCache {
  readonly transcripts: Map<string, BlockRun | Mistake>;
  /** The frames that were computed for the blocks' still pictures. */
  readonly answers: AnswerCache;
}

export const createRunCache = (): RunCache => ({ transcripts: new Map(), answers: new Map() });

/** Runs a block's transcript, or returns the cached result of one that differs at most in its headlines. */
export function runCached(
  script: Script,
  until: Query['until'],
  { transcripts }: RunCache,
): BlockRun | Mistake {
  const lines = script.lines.map(({ number, text, mark }) => [number, mark ? [mark.name] : text]);
  const key = JSON.stringify([script.world, lines, until]);
  const result = transcripts.get(key) ?? run(script, until);
  transcripts.set(key, result);
  return result;
}

function run(script: Script, until: Query['until']): BlockRun | Mistake {
  const noteInstants: number[] = [];
  const done = runTranscript(script, {
    onNote: ({ type, at }) => {
      if (type === until) noteInstants.push(at);
    },
  });
  if (isMistake(done)) return done;
  return { triple: done.triple, instants: done.instants, hints: done.hints, noteInstants };
}
