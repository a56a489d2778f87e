// Computes the sequence diagram of the run up to its current instant. A second engine traces the messages, so
// the visible run is not slowed down.
import { useEffect, useMemo, useRef, useState } from 'react';
import { configAtStart } from '../../../engine/config.ts';
import type { Instant } from '../../../engine/record.ts';
import { buildSequence, traceRequestFor } from '../../../scene/sequence/sequence.ts';
import type { SequenceExcerpt, Sequence } from '../../../scene/sequence/sequence.ts';
import type { Chapter } from '../../../story/chapters/index.ts';
import { bufferedConnection } from '../../../worker/page/engineConnection.ts';
import { startEngine } from '../../../worker/page/startEngine.ts';
import type { Trace, TraceQuery } from '../../../worker/trace/types.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { useChapters } from '../story/useChapters.ts';

interface TraceJob {
  readonly run: number;
  readonly wanted: TraceQuery;
  readonly chapters: readonly Chapter[];
}

interface TraceJobResult extends TraceJob {
  readonly trace: Trace;
}

/**
 * Starts an engine that traces messages, and returns functions to send it a request and to close it. One
 * request runs at a time; of those that arrive meanwhile, only the last is sent.
 */
function startTracer(onAnswer: (result: TraceJobResult | Error) => void) {
  const starting = startEngine('core');
  starting.catch((reason: unknown) => onAnswer(new Error(String(reason))));
  const engine = bufferedConnection(starting);
  const queue: TraceJob[] = [];
  const sent = { timeline: null as TraceQuery['triple']['timeline'] | null, count: 0 };
  function send(): void {
    if (!queue[0]) return;
    const whole = queue[0].wanted;
    const { timeline } = whole.triple; // that of a served run grows in place
    const rest = {
      ...whole,
      triple: { ...whole.triple, timeline: timeline.slice(sent.count) },
      goesOn: true,
    } as const;
    engine.send({ type: 'trace', run: 0, wanted: timeline === sent.timeline ? rest : whole });
    Object.assign(sent, { timeline, count: timeline.length });
  }
  engine.listen((message) => {
    if (message.type === 'panic') onAnswer(new Error(message.error));
    const request = message.type === 'traced' && queue.shift();
    if (!request) return;
    onAnswer({ ...request, trace: message.trace });
    send();
  });
  return {
    ask(request: TraceJob): void {
      queue.splice(1, 1, request);
      if (queue.length === 1) send();
    },
    close: () => engine.close(),
  };
}

/**
 * Returns the sequence diagram of the current run, or null until the first trace arrives. While `isHeld`, it
 * is not updated.
 */
export function useSequence(isHeld: boolean, { from, only }: SequenceExcerpt): Sequence | null {
  const words = useWords();
  const chapters = useChapters();
  const run = useRunState((state) => state.run);
  const timeline = useRunState(({ strip, opened }) => opened?.world.served?.actions ?? strip.actions);
  const key = useRunState(({ followed }) => followed);
  const end = useRunLive(({ at }) => at) as Instant;
  const [result, setResult] = useState<TraceJobResult | Error | null>(null);
  const tracer = useRef<ReturnType<typeof startTracer> | null>(null);
  useEffect(() => {
    const connection = (tracer.current = startTracer(setResult));
    return () => connection.close();
  }, []);
  useEffect(() => {
    if (!run || isHeld) return;
    const triple = { config: configAtStart(run.config), seed: run.seed, timeline, end };
    tracer.current?.ask({ run: run.number, chapters, wanted: { triple, key, ...traceRequestFor(chapters) } });
  }, [run, timeline, key, end, chapters, isHeld]);
  const number = run?.number;
  return useMemo(() => {
    if (result instanceof Error) throw result;
    return result && result.run === number
      ? buildSequence(result.trace, result.chapters, words, { from, only })
      : null;
  }, [result, number, words, from, only]);
}
