// What hashslot/engine exports: a run for a program that steps it by itself. stepped.ts declares it for programs.
// Boundary: pure, like the engine, so it also runs in a browser. It hands out this small surface and keeps the rest of the engine.
import { create as begin, refusalText } from '../engine';
import { configFields } from '../engine/config';
import type { Instant } from '../engine/record';
import { isWrongAction, noteToJson, readAction } from '../runs/transcript';
import type { Simulation, World } from './stepped';

type Told = Parameters<NonNullable<Parameters<Simulation['listen']>[0]>>[0];

export function create(world: World = {}, seed = 1): Simulation {
  const unknown = Object.keys(world).find((name) => !Object.hasOwn(configFields, name));
  if (unknown !== undefined)
    throw new RangeError(`there is no setting ${unknown}; parameters of redis.conf stand under parameters`);
  const run = begin(world, seed);
  return {
    get now() {
      return run.now;
    },
    act(input) {
      const action = readAction(input);
      if (isWrongAction(action)) throw new Error(action.wrong);
      run.runUntil(run.now);
      const refusal = run.act(action);
      if (refusal) throw new Error(refusalText(refusal));
    },
    step: (until) => run.step(until === undefined ? until : instant(until, run.now)),
    runUntil: (until) => run.runUntil(instant(until, run.now)),
    survey: run.survey,
    hash: run.hash,
    checkpoint: run.checkpoint,
    restore: ({ at, state }) => run.restore({ at: at as Instant, state }),
    listen: (listener) =>
      run.listen(listener && { note: (note) => listener(JSON.parse(noteToJson(note, seed)) as Told) }),
  };
}

/** Time never goes back, except to a checkpoint. */
function instant(us: number, now: Instant): Instant {
  if (Number.isSafeInteger(us) && us >= now) return us as Instant;
  throw new RangeError(`expected an instant in whole microseconds from ${now} on, not ${us}`);
}
