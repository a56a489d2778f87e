// Loading never changes a run. A worker that begins with the core, and gets its parts late and in any order,
// comes to the hash of the whole engine.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { root } from '../../../scripts/install.mjs';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config, Instant } from '../../../src/engine/index.ts';
import { configAtStart } from '../../../src/engine/config.ts';
import { builtInLessons } from '../../../src/lessons/builtIn.ts';
import { engineOver } from '../../../src/lessons/play/replay.ts';
import { scriptOf } from '../../../src/lessons/play/script.ts';
import { readLink } from '../../../src/runs/share/readLink.ts';
import { FILE_ENDING, readFile } from '../../../src/runs/share/file.ts';
import { presets } from '../../../src/runs/scenarios/presets.ts';
import { isRefusal } from '../../../src/runs/share/refusal.ts';
import type { SharedRun } from '../../../src/runs/share/run.ts';
import { replayed } from '../../../src/runs/share/testdata/replayed.ts';
import { isMistake, runTranscript } from '../../../src/runs/transcript/index.ts';
import type { LazyCode } from '../../../src/worker/lazyHost.ts';
import type { EngineConnection } from '../../../src/worker/page/engineConnection.ts';
import type { FromWorker, ToWorker } from '../../../src/worker/protocol.ts';
import { prepareColdWorkers } from '../../../src/worker/testdata/coldWorker.ts';
import { profileNames } from '../runs/profiles.ts';
import { actionOf, randomRun } from '../runs/randomRun.ts';

type Run = Pick<SharedRun, 'config' | 'seed' | 'timeline' | 'at'>;

const startWorker = await prepareColdWorkers();

/** Starts a worker whose earlier downloads end later, and lists them. Those in `failing` fail. */
function slowWorker(failing: readonly LazyCode[] = []) {
  const downloads: LazyCode[] = [];
  const worker = startWorker(async (code) => {
    for (let turns = 10 - downloads.push(code); turns > 0; turns--) await nextTurn();
    if (failing.includes(code)) throw new TypeError('Failed to fetch');
  });
  return { worker, downloads };
}

/** Sends the messages at once, and returns the worker's hash after them, or why it has none. */
function hashAfter(worker: EngineConnection, messages: readonly ToWorker[]) {
  return new Promise<Extract<FromWorker, { type: 'hash' | 'panic' | 'stalled' }>>((resolve) => {
    worker.listen(
      (message) =>
        (message.type === 'hash' || message.type === 'panic' || message.type === 'stalled') &&
        resolve(message),
    );
    for (const message of [...messages, { type: 'hash', run: 1 } as const]) worker.send(message);
  });
}

const TICK: ToWorker = { type: 'tick', run: 1, elapsed: 16 };

const opening = ({ config, seed, timeline, at }: Run): ToWorker[] => [
  { type: 'open', run: 1, config, seed, timeline: timeline.filter((each) => each.at <= at), from: at },
  { type: 'pause', run: 1 },
  TICK,
];

/** The same run as a person makes it: each action is sent when its instant is shown. */
const acting = (run: Run): ToWorker[] => [
  ...opening({ ...run, timeline: [], at: 0 }),
  ...run.timeline.flatMap(({ at, action }): ToWorker[] => [
    { type: 'seek', run: 1, at },
    TICK,
    { type: 'act', run: 1, action },
  ]),
  { type: 'seek', run: 1, at: run.at },
  TICK,
];

async function expectSameHash(run: Run): Promise<void> {
  expect(await hashAfter(slowWorker().worker, opening(run))).toMatchObject({ hash: replayed(run).hash });
}

const runOf = (fields: Partial<Config>, ...lines: string[]): Run => ({
  config: parseConfig(fields) as Config,
  seed: 7,
  timeline: lines.map((line, i) => ({ at: ((i + 1) * 1e6) as Instant, action: actionOf(line) })),
  at: 25e6,
});

describe('a worker loads only what its run needs', () => {
  test.each([
    { lines: ['kill n1', 'client c1 SET a 1', 'restart n1', 'node n1 CLUSTER FAILOVER'], parts: [] },
    { lines: ['client c1 LPUSH list a'], parts: ['commands'] },
    { lines: ['client c1 SET a 1', 'client c1 RENAME a {a}b', 'client c1 PUBLISH a b'], parts: ['commands'] },
    { lines: ['node n1 CLUSTER SLOTS'], parts: [] },
    { lines: ['node n1 CLUSTER NODES'], parts: ['commands'] },
    { lines: ['client c1 EVAL "return 1" 0'], parts: ['lua', 'commands'] },
  ])('$lines: $parts', async ({ lines, parts }) => {
    const { worker, downloads } = slowWorker();
    const run = runOf({ masters: 3, replicas: 1 }, ...lines);
    expect(await hashAfter(worker, opening(run))).toMatchObject({ hash: replayed(run).hash });
    expect(downloads).toEqual(parts);
  });
});

describe('from a cold core, the hash is that of the whole engine', () => {
  test.each(presets)('scenario $name', async ({ config, seed, timeline, from }) => {
    const at = (timeline.at(-1)?.at ?? from) + 5e6;
    await expectSameHash({ config: parseConfig(config) as Config, seed, timeline, at });
  });

  const released = join(root, 'src/runs/share/testdata/released');
  test.each(readdirSync(released))('stored run %s', async (name) => {
    const text = readFileSync(join(released, name), 'utf8').trim();
    const run = name.endsWith(FILE_ENDING) ? readFile(text) : await readLink(text.replace(/^[^#]*#/, ''));
    if (isRefusal(run)) throw new Error(`refused: ${JSON.stringify(run)}`);
    await expectSameHash(run);
  });

  test.each([...builtInLessons('en')])('lesson %s, as a transcript and as a run', async (_, { parts }) => {
    for (const part of parts) {
      // A level's world has no lines that let time pass.
      const lines = [...part.world.lines, ...(part.steps.some(({ level }) => level) ? ['run for=1s'] : [])];
      const world = { ...part.world, lines };
      const script = scriptOf({ ...part, world }, { steps: part.steps.length, solved: true });
      const whole = isMistake(script) ? script : runTranscript(script);
      if (isMistake(script) || isMistake(whole)) throw new Error('the lesson has a mistake');
      expect(await engineOver(slowWorker().worker).carryOut(script)).toMatchObject({ hash: whole.hash });
      const run = { ...whole.triple, at: whole.triple.end };
      expect(await hashAfter(slowWorker().worker, opening(run))).toMatchObject({ hash: whole.hash });
    }
  });

  const walks = profileNames.flatMap((profile) => [1, 2].map((seed) => ({ profile, seed })));
  test.each(walks)('random walk $profile $seed, action by action', async ({ profile, seed }) => {
    const walk = randomRun(seed, { profile });
    while (walk.step(Infinity));
    const { config, now } = walk.simulation;
    const run = { config: configAtStart(config), seed, timeline: walk.timeline, at: now };
    const answer = await hashAfter(slowWorker().worker, acting(run));
    if (answer.type !== 'hash') throw new Error(JSON.stringify(answer));
    expect(answer.triple.timeline.map(({ at }) => at)).toEqual(run.timeline.map(({ at }) => at));
    expect(answer.hash).toBe(replayed({ ...answer.triple, at: now }).hash);
  });
});

test('a failed download is reported as such, and never reaches a client as a reply', async () => {
  const { worker } = slowWorker(['lua']);
  const heard: FromWorker[] = [];
  worker.listen((message) => heard.push(message));
  const answer = await hashAfter(worker, acting(runOf({}, 'client c1 EVAL "return 1" 0')));
  expect(answer).toMatchObject({ type: 'stalled', message: { type: 'act' } });
  const notes = heard.flatMap((message) => (message.type === 'frame' ? message.frame.notes : []));
  expect(notes.filter(({ type }) => type === 'command' || type === 'answered')).toEqual([]);
});
