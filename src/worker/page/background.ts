// The page's side of jobs.ts. A job may take long, so it gets an engine of its own, and the run on the page goes on.
import type { Authored } from '../../runs/share/authored';
import type { Course, Sample } from '../../runs/study/series';
import type { Script, Triple } from '../../runs/transcript';
import type { Job } from '../jobs';
import type { CarriedOut, FromWorker } from '../protocol';
import type { Remote } from './remote';
import { startEngine } from './start';

type ResultOf<T> = (message: FromWorker) => T | false;

function ask<T>(engine: Remote, job: Job, resultOf: ResultOf<T>): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    engine.listen((message) => {
      const result = resultOf(message);
      if (result) resolve(result);
      else if (message.type === 'panic') reject(new Error(message.error));
    });
    engine.send(job);
  });
}

async function inBackground<T>(job: Job, resultOf: ResultOf<T>): Promise<T> {
  const engine = await startEngine();
  return ask(engine, job, resultOf).finally(() => engine.close());
}

/** For a caller that keeps its engine. */
export const carryOutOn = (engine: Remote, script: Script): Promise<CarriedOut> =>
  ask(engine, { type: 'script', run: 0, script }, (message) => message.type === 'scripted' && message.done);

export const carryOutScript = (script: Script, onProgress?: (percent: number) => void): Promise<CarriedOut> =>
  inBackground({ type: 'script', run: 0, script }, (message) => {
    if (message.type === 'scripting') onProgress?.(message.percent);
    return message.type === 'scripted' && message.done;
  });

export const editableTranscriptOf = (triple: Triple & Authored): Promise<string> =>
  inBackground(
    { type: 'print', run: 0, triple },
    (message) => message.type === 'printed' && message.transcript,
  );

/** Computes the run again, since its samples are not kept. */
export const samplesOf = (course: Course): Promise<readonly Sample[]> =>
  inBackground({ type: 'chart', run: 0, course }, (message) => message.type === 'charted' && message.samples);
