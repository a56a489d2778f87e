// A hook that compiles the editor's text, debounced. The last good run stays while the text has a mistake.
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { parseQuery } from '../../runs/share/query';
import { isMistake } from '../../runs/transcript';
import type { Mistake } from '../../runs/transcript';
import { abortable, useEngine } from '../panels/figure/useEngine';
import type { Attempts } from '../ui/Failed';
import { compile, runScript } from './compile';
import type { Compiled } from './compile';
import type { Draft } from './draft';

/**
 * The debounce delay: shorter than the pause between two words, and longer than a held key's repeat interval.
 */
const PAUSE_MS = 60;

interface Outcome {
  /** The text that was compiled last, or null before the first result. */
  readonly text: string | null;
  readonly lastGood: Compiled | null;
  readonly mistake: Mistake | null;
}

/**
 * Compiles a draft whenever its text or seed changes. Returns the last good run and the current mistake.
 * `onNext` is called with the previous and the new good run.
 */
export function useCompiled(
  { text, options: { seed } }: Draft,
  attempt: Attempts['attempt'],
  onNext: (before: Compiled, after: Compiled) => void,
): Outcome {
  const engine = useEngine();
  const [outcome, setOutcome] = useState<Outcome>({ text: null, lastGood: null, mistake: null });
  const last = useRef<Compiled | null>(null);
  const applyResult = useEffectEvent((result: Compiled | Mistake) => {
    if (isMistake(result)) return setOutcome({ text, lastGood: last.current, mistake: result });
    if (last.current) onNext(last.current, result);
    setOutcome({ text, lastGood: (last.current = result), mistake: null });
  });
  useEffect(
    () =>
      abortable(attempt, async (signal) => {
        await new Promise((resume) => setTimeout(resume, PAUSE_MS));
        signal.throwIfAborted();
        const query = parseQuery(new URLSearchParams(seed === undefined ? {} : { seed }).toString());
        const result = await compile(text, query, (script) =>
          engine.run((remote) => runScript(remote, script), signal),
        );
        if (!signal.aborted) applyResult(result);
      }),
    [text, seed, engine, attempt],
  );
  return outcome;
}
