// A hook that compiles the editor's text, debounced. The last good run stays while the text has a mistake.
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { parseQuery } from '../../../runs/urls/query.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import type { Mistake } from '../../../runs/transcript/index.ts';
import { startAbortable, useEngine } from '../maker/useEngine.ts';
import type { RetryControls } from '../../../web/ui/loading/ErrorFallback.tsx';
import { compileTranscript, runScript } from './compile.ts';
import type { CompiledTranscript } from './compile.ts';
import type { Draft } from './draft.ts';

/**
 * The delay between an edit and compiling the text. It is shorter than the pause between two words, and
 * longer than a held key's repeat interval.
 */
const DEBOUNCE_MS = 60;

interface CompileState {
  /** The text that was compiled last, or null before the first result. */
  readonly text: string | null;
  readonly lastGood: CompiledTranscript | null;
  readonly mistake: Mistake | null;
}

/**
 * Compiles a draft whenever its text or seed changes. Returns the last good run and the current mistake.
 * `onNext` is called with the previous and the new good run.
 */
export function useCompiled(
  { text, options: { seed } }: Draft,
  attempt: RetryControls['attempt'],
  onNext: (before: CompiledTranscript, after: CompiledTranscript) => void,
): CompileState {
  const engine = useEngine();
  const [outcome, setOutcome] = useState<CompileState>({ text: null, lastGood: null, mistake: null });
  const last = useRef<CompiledTranscript | null>(null);
  const applyResult = useEffectEvent((result: CompiledTranscript | Mistake) => {
    if (isMistake(result)) return setOutcome({ text, lastGood: last.current, mistake: result });
    if (last.current) onNext(last.current, result);
    setOutcome({ text, lastGood: (last.current = result), mistake: null });
  });
  useEffect(
    () =>
      startAbortable(attempt, async (signal) => {
        await new Promise((resume) => setTimeout(resume, DEBOUNCE_MS));
        signal.throwIfAborted();
        const query = parseQuery(new URLSearchParams(seed === undefined ? {} : { seed }).toString());
        const result = await compileTranscript(text, query, (script) =>
          engine.run((remote) => runScript(remote, script), signal),
        );
        if (!signal.aborted) applyResult(result);
      }),
    [text, seed, engine, attempt],
  );
  return outcome;
}
