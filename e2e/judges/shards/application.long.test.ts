// What Shards draws of the application is what the engine has counted, and it fits every stage in each language.
import { expect, test } from 'vitest';
import { create, requestsIn } from '../../../src/engine/index.ts';
import type { Simulation } from '../../../src/engine/index.ts';
import type { Instant } from '../../../src/engine/kernel/time.ts';
import { lettersOf } from '../../../src/figures/picture/testdata/shards.ts';
import { catalogue as english } from '../../../src/i18n/en/index.ts';
import { catalogue as korean } from '../../../src/i18n/ko/index.ts';
import { isMistake, parseTranscript, runTranscript } from '../../../src/runs/transcript/index.ts';
import { estimateTextWidth } from '../../../src/scene/diagram/fontSizes.ts';
import { centreOf, overlaps } from '../../../src/scene/diagram/geometry.ts';
import type { Box } from '../../../src/scene/diagram/geometry.ts';
import { pillBox, textBox } from '../../../src/scene/diagram/textBounds.ts';
import { ring } from '../../../src/scene/ring/index.ts';
import { shards } from '../../../src/scene/shards/index.ts';
import { DATABASE } from '../../../src/scene/shards/database.ts';
import { createStageState, updateStageState } from '../../../src/scene/stage/stageState.ts';
import { inputOf, trafficAfter } from '../../../src/scene/testdata/afterTranscript.ts';
import { packRequests } from '../../../src/worker/frames/packedRequests.ts';
import { actionOf } from '../runs/randomRun.ts';

const QUARTER_US = 250_000;
/** The recent requests span at most so many quarters of a second, if there are enough of them. */
const RECENT_QUARTERS = 5;

const stages = [
  { width: 1060, height: 670, theme: 'light' },
  { width: 1280, height: 540, theme: 'slide' },
  { width: 760, height: 440, theme: 'light' },
  { width: 520, height: 400, theme: 'light' },
  { width: 390, height: 548, theme: 'light' },
  { width: 350, height: 380, theme: 'light' },
] as const;

interface Stage {
  readonly width: number;
  readonly height: number;
  readonly theme: 'light' | 'slide';
}

const CACHE = 'app=cache rate=200 preload=1000 client-retry=no';
const SENTINEL = 'sentinel replicas=1 down-after-milliseconds=3000';

/** Each world, its actions by the second, and the signs that must appear. */
const runs: readonly (readonly [string, Readonly<Record<number, string>>, readonly string[]])[] = [
  [
    `standalone ${CACHE} save=""`,
    { 2: 'kill n1', 6: 'restart n1', 12: 'workload rate=60' },
    ['failed', 'queue', 'away'],
  ],
  [`cluster masters=3 replicas=1 ${CACHE}`, { 2: 'kill n1' }, ['served']],
  [
    'cluster masters=3 replicas=1 app=orders rate=20 client-timeout=3s',
    { 2: 'kill n1' },
    ['failed', 'waiting'],
  ],
  [`${SENTINEL} app=orders rate=20 client-discovery=fixed`, { 2: 'kill n1', 8: 'restart n1' }, ['READONLY']],
];

function start(world: string): Simulation {
  const script = parseTranscript(world);
  if (isMistake(script)) throw new Error(`not a world: ${world}`);
  const made: Simulation[] = [];
  runTranscript(script, { create: ({ config, seed }) => (made[0] = create(config, seed)) });
  return made[0] as Simulation;
}

function draw(simulation: Simulation, { theme, ...size }: Stage, words = english) {
  const { now: at, processes, state, config } = simulation;
  const given = inputOf(simulation);
  const input = {
    ...given,
    at,
    processes,
    playing: false,
    requests: packRequests(requestsIn(state)),
    texts: config.deployment === 'cluster' ? words.stage : words.slotless.stage,
    settings: { ...given.settings, theme },
  };
  const staging = createStageState(size, estimateTextWidth, shards);
  return { ...updateStageState(staging, input, 0).scene, streams: staging.streams };
}

function expectFit(simulation: Simulation, stage: Stage, words: typeof english): void {
  const scene = draw(simulation, stage, words);
  const { app, layout, texts, clients, cards, queues } = scene;
  const letters = lettersOf(scene);
  // The sentinels of a group share a card.
  const distinct = cards.filter((card) => card === cards.find(({ box }) => box === card.box));
  const own = texts.filter(({ key }) => key === 'people' || key.startsWith(DATABASE));
  const boxes = Object.entries<Box | undefined>({
    people: layout.app?.people,
    database: app?.database?.box,
    queue: queues.find(({ server, dots }) => server === DATABASE && dots.length > 0)?.box,
    ...Object.fromEntries([...clients, ...distinct].map(({ name, box }) => [name, box])),
    ...Object.fromEntries(scene.pills.map((pill) => [pill.key, pillBox(pill)])),
    ...Object.fromEntries(own.map((text) => [`"${text.text}"`, textBox(text, letters)])),
  }).flatMap(([name, box]) => (box ? { name, box } : []));
  const faults = boxes.flatMap(({ name, box }, at) => [
    ...(box.left < 0 || box.top < 0 || box.right > stage.width || box.bottom > stage.height ? [name] : []),
    ...boxes.slice(0, at).flatMap((other) => (overlaps(box, other.box) ? `${name} on ${other.name}` : [])),
  ]);
  expect(app).not.toBeNull();
  expect(faults, `${stage.width} px at ${simulation.now} µs`).toEqual([]);
}

test.for(runs)('the signs match the engine: %s', ([world, actions, expectedSigns]) => {
  const simulation = start(world);
  const history: { failed: number; refused: number }[] = [];
  const seen = new Set<string>();
  for (let quarter = 1; quarter <= 100; quarter++) {
    simulation.runUntil((quarter * QUARTER_US - 1) as Instant);
    const { totals, clients } = simulation.survey();
    const { app, errorsBy } = clients.find((client) => client.app) ?? {};
    if (!app) throw new Error('the workload has no job');
    const now = { failed: totals.app?.failed ?? 0, refused: errorsBy?.READONLY ?? 0 };
    const before = history.at(-RECENT_QUARTERS) ?? { failed: 0, refused: 0 };
    history.push(now);
    const scene = draw(simulation, stages[quarter % stages.length] ?? stages[0]);
    const people = scene.app?.people.map(({ state }) => state) ?? [];
    const states = people.filter((state) => state !== 'away');
    const away = people.length - states.length;
    expect(away).toBe(Math.ceil(people.length * (app.job === 'cache' ? app.turnedAway : 0)));
    if (away > 0) seen.add('away');
    const requests = {
      failed: now.failed - before.failed,
      waiting: app.waiting,
      served: app.recent.succeeded,
    };
    const total = requests.failed + requests.waiting + requests.served;
    for (const [state, count] of Object.entries(requests)) {
      const drawn = states.filter((each) => each === state).length;
      expect(drawn > 0, `${state} in quarter ${quarter}`).toBe(count > 0);
      expect(Math.abs(drawn - (states.length * count) / Math.max(1, total))).toBeLessThan(2);
      if (drawn > 0) seen.add(state);
    }
    if (scene.pills.some(({ lines }) => lines[0] === 'READONLY')) {
      expect(now.refused).toBeGreaterThan(before.refused);
      seen.add('READONLY');
    }
    if (app.job === 'cache') {
      const { queued, load, queriesPerSecond } = app.database;
      const [queue, gauge] = [scene.queues.at(-1)?.dots.length ?? NaN, scene.gauges.at(-1)];
      expect(queue).toBeLessThanOrEqual(queued);
      if (queued >= 12) expect(queue).toBeGreaterThanOrEqual(12);
      if (queue > 0) seen.add('queue');
      expect(gauge?.share).toBe(Math.min(1, load));
      expect(scene.streams.at(-1)?.dots.length).toBeLessThanOrEqual(Math.ceil(queriesPerSecond));
      if (load > 0.5) expect(scene.streams.at(-1)?.dots.length).toBeGreaterThan(0);
    }
    if (quarter % 50 === 0)
      for (const stage of stages) for (const words of [english, korean]) expectFit(simulation, stage, words);
    const line = actions[quarter / 4];
    if (line) simulation.act(actionOf(line));
  }
  expect([...seen]).toEqual(expect.arrayContaining([...expectedSigns]));
});

test.for(['sentinel replicas=2 down-after-milliseconds=3000', 'cluster'])(
  'a low stage shows the new master beside the dead one, and no caption on a card: %s',
  (world) => {
    const simulation = start(`${world} app=orders rate=20`);
    simulation.runUntil(2_000_000 as Instant);
    simulation.act(actionOf('kill n1'));
    simulation.runUntil(15_000_000 as Instant);
    for (const [width, height] of [
      [680, 205],
      [390, 120],
    ] as const) {
      const scene = draw(simulation, { width, height, theme: 'light' });
      const { cards, nodes, texts } = scene;
      const letters = lettersOf(scene);
      const captions = texts.filter(({ key }) => key === 'caption').map((text) => textBox(text, letters));
      const [dead, successor] = cards.toSorted((a, b) => a.box.left - b.box.left);
      expect(dead?.look).toBe('dead');
      expect(nodes.find(({ name }) => name === successor?.name)).toMatchObject({
        look: 'master',
        shard: dead?.shard,
      });
      expect(
        cards.filter(({ box }) => box.bottom > height || captions.some((each) => overlaps(each, box))),
      ).toEqual([]);
      const words = [...texts, ...nodes.flatMap(({ label }) => label?.lines ?? [])].map(({ text }) => text);
      expect(words.join()).not.toMatch(/\d keys?/);
      if (width > 390) expect(words).toContain('orders go through again');
    }
  },
);

test('on a low stage too, requests run from the clients to their master', () => {
  const simulation = start('sentinel replicas=2 rate=100 preload=1000');
  simulation.runUntil(2_000_000 as Instant);
  const scene = draw(simulation, { width: 550, height: 155, theme: 'light' });
  const { points = [] } = shards.streamTo('n1', scene, lettersOf(scene))?.path ?? {};
  const [source, master] = [scene.clients[0]?.box, scene.cards[0]?.box];
  if (!source || !master) throw new Error('the clients or the master are missing');
  expect([points[0], points.at(-1)]).toEqual([
    { x: centreOf(source).x, y: source.bottom },
    { x: centreOf(master).x, y: master.top },
  ]);
});

test('the ring names the box of a workload with a job "my app"', () => {
  const titleWith = (job: string) => {
    const input = { ...trafficAfter(`cluster masters=3 rate=20 ${job}`, 'run for=1s'), texts: english.stage };
    const { scene } = updateStageState(createStageState(stages[0], estimateTextWidth, ring), input, 0);
    return scene.clients.map(({ lines }) => lines[0]?.text);
  };
  expect([titleWith('app=orders'), titleWith('')]).toEqual([['my app'], ['clients']]);
});
