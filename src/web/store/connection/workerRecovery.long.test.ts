// A run outlives its worker: another one opens it where it was, with everything that people did. Uses the real engine, in workers
// that a test can end.
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { create } from '../../../engine/index.ts';
import { createHost } from '../../../worker/host.ts';
import type { FromWorker } from '../../../worker/protocol.ts';
import type { EngineConnection } from '../../../worker/page/engineConnection.ts';
import { prepareColdWorkers } from '../../../worker/testdata/coldWorker.ts';
import type { Network } from '../../../worker/testdata/coldWorker.ts';
import type { EngineStart } from '../../../worker/page/startEngine.ts';
import { beside, controls, frames, front, useStore } from '../index.ts';
import type { State } from '../index.ts';
import { cancelPresses } from '../actions/presses.ts';
import { restartWorker, restartWorkerWhenLost, retryMissingPart } from './workerRecovery.ts';
import { compareWith } from '../runs/comparing.ts';

/** Frames that the page has asked the browser for, the workers that live with what waits for their locks, and what starts the next. */
const page = {
  frames: [] as (() => void)[],
  workers: new Map<string, (() => void) | null>(),
  started: 0,
  start: anotherWorker,
};

function startWorker(): EngineConnection {
  const lock = `worker ${++page.started}`;
  const listeners: ((message: FromWorker) => void)[] = [];
  const host = createHost({
    post: (message) => queueMicrotask(() => listeners.forEach((listener) => listener(message))),
    create,
    wall: { now: () => 0, sliceMs: 1, share: 0 },
  });
  page.workers.set(lock, null);
  return {
    place: 'worker',
    lock: Promise.resolve(lock),
    send: (message) => {
      if (page.workers.has(lock)) host.receive(message);
    },
    listen: (listener) => void listeners.push(listener),
    close: () => void page.workers.delete(lock),
  };
}

async function anotherWorker(): Promise<EngineConnection> {
  return startWorker();
}

/** Lets animation frames pass until a condition holds. */
const until = (condition: () => boolean): Promise<void> =>
  vi.waitFor(
    () => {
      for (const frame of page.frames.splice(0)) frame();
      if (!condition()) throw new Error('it does not come to that');
    },
    { interval: 1, timeout: 20_000 },
  );

/** Ends the worker as soon as the page watches it, and waits for what the page does. */
async function lose(): Promise<void> {
  await until(() => [...page.workers.values()].some((free) => free !== null));
  const { started } = page;
  const [[lock, free] = ['', null]] = page.workers;
  page.workers.delete(lock);
  free?.();
  await until(() => page.started > started || now() === 'stopped' || now() === 'failed');
}

const lost = (): Extract<State['problem'], { kind: 'lost' }> | null => {
  const { problem } = useStore.getState();
  return problem?.kind === 'lost' ? problem : null;
};
const now = () => lost()?.now;
const at = (): number => frames.current()?.at ?? 0;
const isAt = (instant: number) => () => at() === instant;
const done = (state = useStore.getState()): readonly string[] =>
  state.branches.all.flatMap(({ own }) => own.map(({ action }) => action.type));

const START = 2_000_000;

beforeEach(async () => {
  Object.assign(page, { frames: [], workers: new Map(), started: 0, start: anotherWorker });
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('requestAnimationFrame', (frame: () => void) => page.frames.push(frame));
  vi.stubGlobal('navigator', {
    locks: {
      async request(lock: string, whenFree: () => void) {
        if (page.workers.has(lock)) await new Promise<void>((free) => page.workers.set(lock, free));
        whenFree();
      },
    },
  });
  const remote = startWorker();
  controls.startPage({ remote, opening: 'three-masters', playing: false });
  restartWorkerWhenLost(remote, () => page.start());
  controls.seek(START);
  await until(isAt(START));
  controls.kill('n1');
  await until(() => done().length === 1);
});
afterEach(() => vi.unstubAllGlobals());

test('the run is back where it was, to the bit and with all its versions', async () => {
  controls.seek(START - 1_000_000);
  await until(isAt(START - 1_000_000));
  controls.kill('n2'); // another version
  await until(() => done().length === 2);
  const { branches, run } = useStore.getState();
  const before = await controls.fetchRunRecord();
  await lose();
  await until(isAt(START - 1_000_000));
  expect(await controls.fetchRunRecord()).toEqual(before);
  expect(lost()).toEqual({ kind: 'lost', now: 'goesOn', at: START - 1_000_000 });
  expect(useStore.getState()).toMatchObject({ run, branches: { current: 2, all: branches.all } });
});

test('what a person does while the next worker starts is done there', async () => {
  page.start = () => {
    controls.kill('n3');
    return anotherWorker();
  };
  await lose();
  await until(() => done().length === 2);
  expect(done()).toEqual(['kill', 'kill']);
});

test('both worlds of a comparison are back', async () => {
  compareWith({ config: { masters: 4 }, seed: 3, timeline: [], from: 0, preset: null });
  controls.pause();
  controls.seek(START);
  await until(() => isAt(START)() && beside.frames.current()?.at === START);
  controls.kill('n3');
  await until(() => done(beside.state.getState()).length === 1);
  await lose();
  await until(() => isAt(START)() && beside.frames.current()?.at === START);
  expect(done(beside.state.getState())).toEqual(['kill']);
  expect(beside.state.getState().run?.config.masters).toBe(4);
});

test('a worker that ends on the way there leaves the aim as it was', async () => {
  await lose();
  await lose();
  await until(isAt(START));
  expect(lost()).toMatchObject({ now: 'goesOn', at: START });
});

test('after three that ended soon, the page waits until a person asks or opens another run', async () => {
  for (let times = 1; times <= 4; times++) await lose();
  expect([now(), page.workers.size, useStore.getState().playing]).toEqual(['stopped', 0, false]);
  expect(await controls.fetchRunRecord()).toBeNull(); // nobody waits for an answer that cannot come
  restartWorker();
  await until(isAt(START));
  expect([now(), done()]).toEqual([undefined, ['kill']]);
  for (let times = 1; times <= 4; times++) await lose();
  controls.openPreset('smallest');
  await until(() => useStore.getState().run?.preset === 'smallest');
  expect([now(), done()]).toEqual([undefined, []]);
});

test('workers that end once an hour are always replaced', async () => {
  const wall = vi.spyOn(performance, 'now').mockReturnValue(0);
  for (let hour = 1; hour <= 5; hour++) {
    wall.mockReturnValue(hour * 3_600_000);
    await lose();
    await until(() => now() === 'goesOn');
  }
  wall.mockRestore();
  expect(page.started).toBe(6);
});

test('when no other worker can be started, the page says so, and tries again when asked', async () => {
  page.start = () => Promise.reject(new Error('offline'));
  await lose();
  expect(now()).toBe('failed');
  page.start = anotherWorker;
  controls.play();
  await until(() => at() > START && useStore.getState().playing);
  expect(done()).toEqual(['kill']);
});

describe('a worker that lacks a part of the engine', async () => {
  const startColdWorker = await prepareColdWorkers();
  const PUSH = { type: 'command', id: 'c1', argv: ['LPUSH', 'list', 'a'] } as const;
  /** A jump takes it several frames. */
  const slowComputer = { now: () => performance.now() * 100, sliceMs: 28, share: 0 };
  const starts: EngineStart[] = [];

  /** Opens the first scenario with cold workers, and kills n1. `wrap` may change the first worker. */
  async function openCold(network: Network, wrap = (worker: EngineConnection) => worker): Promise<void> {
    vi.stubGlobal('addEventListener', vi.fn());
    starts.length = 0;
    function startCold(start: EngineStart): EngineConnection {
      const lock = `cold worker ${++page.started}`;
      page.workers.set(lock, null);
      const worker = { ...startColdWorker(network, slowComputer), lock: Promise.resolve(lock) };
      if (start === 'whole') worker.send({ type: 'loadParts', run: 0, isAwaited: true });
      return worker;
    }
    const remote = wrap(startCold('core'));
    controls.startPage({ remote, opening: 'three-masters', playing: false });
    restartWorkerWhenLost(remote, async (start) => {
      starts.push(start);
      return startCold(start);
    });
    await until(() => done().length === 0);
    controls.seek(START);
    await until(isAt(START));
    controls.kill('n1');
    await until(() => done().length === 1);
  }

  const actions = () =>
    useStore
      .getState()
      .branches.all.flatMap(({ own }) => own.map(({ at: when, action }) => [when, action.type]));
  const ALL_THREE = [
    [START, 'kill'],
    [START, 'command'],
    [START, 'kill'],
  ];

  const unreliable = (network: { failures: number }) => () =>
    network.failures-- > 0 ? Promise.reject(new TypeError('Failed to fetch')) : Promise.resolve();

  test('after one failed download, a new worker does all actions in order, and nothing is said', async () => {
    await openCold(unreliable({ failures: 1 }));
    controls.perform(PUSH);
    controls.kill('n2');
    await until(() => done().length === 3);
    expect([starts, actions(), now()]).toEqual([['whole'], ALL_THREE, undefined]);
  });

  test('without a network, a press is refused whole and for good, and the next press tries again', async () => {
    const network = { failures: Infinity };
    await openCold(unreliable(network));
    const refused = controls.press([{ type: 'kill', id: 'n3' }, PUSH]);
    controls.kill('n2');
    await until(() => done().length === 2);
    expect(await refused).toEqual({ refusal: 'partMissing' });
    expect(useStore.getState().problem).toEqual({ kind: 'action', error: 'partMissing' });
    network.failures = 0;
    const second = controls.press([PUSH]);
    await until(() => done().length === 3 && useStore.getState().problem === null);
    expect(await second).toMatchObject({ refusal: null });
    expect(done()).toEqual(['kill', 'kill', 'command']);
  });

  test('a press that waits for a download can be cancelled, and does not run when the part arrives', async () => {
    let arrive = (): void => undefined;
    const arrival = new Promise<void>((resolve) => (arrive = resolve));
    await openCold(() => arrival);
    const waiting = [controls.press([PUSH]), controls.press([{ type: 'kill', id: 'n2' }])];
    cancelPresses();
    expect(await Promise.all(waiting)).toEqual([{ refusal: 'cancelled' }, { refusal: 'cancelled' }]);
    arrive();
    controls.perform(PUSH);
    await until(() => done().length > 1);
    expect(done()).toEqual(['kill', 'command']);
  });

  test('a query without its part gets no answer, and the picture holds still while a new worker catches up', async () => {
    const network = { failures: Infinity };
    await openCold(unreliable(network));
    expect(await controls.query(front, { kind: 'slots' })).toBeNull();
    controls.seek(10 * START);
    await until(isAt(10 * START));
    const before = frames.current();
    const shown = new Set<number>();
    onTestFinished(frames.subscribe(() => queueMicrotask(() => shown.add(at()))));
    network.failures = 0;
    retryMissingPart();
    await until(() => now() === undefined && frames.current() !== before && at() === 10 * START);
    expect([...shown]).toEqual([10 * START]);
    expect(await controls.query(front, { kind: 'slots' })).toMatchObject({ kind: 'slots' });
  });

  test('a scenario whose part does not arrive is reported, and one that needs no part opens', async () => {
    await openCold(unreliable({ failures: Infinity }));
    controls.openPreset('sentinel');
    await until(() => now() === 'partMissing');
    controls.openPreset('replicas');
    await until(() => useStore.getState().run?.preset === 'replicas' && useStore.getState().nodes.length > 0);
    expect(now()).toBeUndefined();
  });

  test('a part that nobody has foreseen costs a replay in a whole engine, and no word', async () => {
    // The worker is told of a harmless command, and finds another one when it carries it out.
    const disguise = (): readonly string[] => {
      let reads = 0;
      return new Proxy(PUSH.argv, {
        get: (argv, key) => (key === '0' && reads++ === 0 ? 'GET' : Reflect.get(argv, key)),
      });
    };
    await openCold(
      () => Promise.resolve(),
      (worker) => ({
        ...worker,
        send: (message) =>
          worker.send(
            message.type === 'act' && message.action.type === 'command'
              ? { ...message, action: { ...PUSH, argv: disguise() } }
              : message,
          ),
      }),
    );
    controls.perform(PUSH);
    controls.kill('n2');
    controls.seek(START + 1_000_000);
    await until(isAt(START + 1_000_000));
    expect([starts, actions(), now()]).toEqual([['whole'], ALL_THREE, undefined]);
  });
});
