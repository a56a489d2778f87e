// Shards holds still: from one frame to the next, no card moves and no square changes its scale without a reason.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { centredBox } from '../../../src/scene/diagram/geometry.ts';
import type { StageInput } from '../../../src/scene/diagram/input.ts';
import { SQUARE_PITCH_EM } from '../../../src/scene/shards/cardSize.ts';
import { shards } from '../../../src/scene/shards/index.ts';
import type { ShardsScene } from '../../../src/scene/shards/shapes.ts';
import { shardsWithNew } from './compareFrames.ts';
import type { FrameGeometry } from './compareFrames.ts';
import { playFrames } from './playFrames.ts';
import type { RecordedFrame, RunToPlay, StageRecording } from './playFrames.ts';
import { SECOND, findingsIn as unsteadyFindingsIn, randomRunToPlay, scenario } from './runs.ts';

function geometryOf({ cards, squares, layout }: ShardsScene, { nodes }: StageInput): FrameGeometry {
  const labelled = [...layout.labels.keys()];
  const placeOf = (name: string) => layout.cards.find((card) => card.name === name);
  const boxes = new Map(
    cards.map(({ name, box }) => {
      const { role, process } = nodes.find((node) => node.name === name) ?? {};
      const cell = placeOf(name)?.cell ?? box;
      if (role === 'sentinel') return [name, box];
      // The discs of a narrow column share its card, and each has a row in it.
      if (!labelled.includes(name)) return [name, { ...box, top: cell.top, bottom: cell.bottom }];
      // A dead server's card ends with its header, and the rest of its cell stays free.
      return [name, process === 'dead' ? { ...box, bottom: cell.bottom } : box];
    }),
  );
  const marks = squares.map(({ server, unit, x, y, columns, pitch }) => {
    const { left = 0, bottom = 0 } = boxes.get(server) ?? {};
    const placement = `${columns} columns of ${pitch.toFixed(1)} px at ${Math.round(x - left)},${Math.round(y - bottom)}`;
    const area = placeOf(server)?.squares ?? centredBox({ x, y }, 0, 0);
    // A vessel's squares keep their size, and those of keys may shrink.
    const leastPitch = layout.hasVessels ? pitch : SQUARE_PITCH_EM.tiny * layout.em;
    const along = (length: number): number => Math.floor(length / leastPitch + 0.01);
    const capacity = along(area.right - area.left) * along(area.bottom - area.top);
    return [server, { unit, placement, capacity }] as const;
  });
  const amounts = cards.flatMap(({ name, count }) => (count === null ? [] : [[name, count] as const]));
  return { boxes, marks: new Map(marks), amounts: new Map(amounts), labelled };
}

const play = (run: RunToPlay): StageRecording[] => playFrames(run, { view: shards, geometryOf });

/**
 * Returns the servers that appear without an action, a fault or a new member. After a promotion, one of that
 * shard may appear in a column that was there. A server that has lost writes may appear, with its column.
 */
function unfoldedServers(before: RecordedFrame, now: RecordedFrame): string[] {
  const hasNewMembers = before.outsiders.join() !== now.outsiders.join();
  if (before.actionsAndFaults !== now.actionsAndFaults || hasNewMembers) return [];
  const withNewRoles = shardsWithNew('role', before, now);
  const keptColumns = [...now.boxes].flatMap(([name, { left }]) => (before.boxes.has(name) ? left : []));
  const lossColumns = now.losses.flatMap((name) =>
    before.losses.includes(name) || before.boxes.has(name) ? [] : (now.boxes.get(name)?.left ?? []),
  );
  return [...now.boxes].flatMap(([name, { left }]) =>
    before.boxes.has(name) ||
    (withNewRoles.includes(name) && keptColumns.includes(left)) ||
    lossColumns.includes(left)
      ? []
      : name,
  );
}

const findingsIn = (recordings: readonly StageRecording[]): string[] => [
  ...unsteadyFindingsIn(recordings),
  ...recordings.flatMap(({ stage, frames }) =>
    frames.flatMap((frame, at) =>
      unfoldedServers(frames[at - 1] ?? frame, frame).map(
        (name) => `${stage}, ${frame.at / SECOND} s: ${name} is unfolded`,
      ),
    ),
  ),
];

/** Returns the number of servers that have a card of their own in the last frame. */
const cardsAtEnd = (frames: readonly RecordedFrame[]): number => frames.at(-1)?.labelled?.length ?? NaN;

const failover = scenario('three-masters', 11, [1, 'kill n1']);
const runs: Record<string, RunToPlay> = {
  'a failover': failover,
  'a failover with a followed key': {
    ...scenario('three-masters', 11, [0.5, 'client c1 SET pet cat'], [1, 'kill n1']),
    followed: 'pet',
  },
  'a cluster that fills': {
    ...failover,
    config: { ...failover.config, preload: 0, rate: 100 },
    timeline: [],
  },
  'a server that grows into a cluster': scenario(
    'grow',
    11,
    [1, 'add'],
    [1.5, 'node n2 REPLICAOF 127.0.0.1 7000'],
    [4, 'operator make-cluster'],
    [8, 'add'],
    [9, 'operator scale-out'],
  ),
  'a reshard that leaves each master one range': scenario(
    'three-masters',
    5,
    [0.5, 'client c1 SET pet cat'],
    [0.7, 'operator reshard n1 --cluster-from n2 --cluster-to n1 --cluster-slots 300 --cluster-yes'],
  ),
  'heavy traffic': scenario('hot-key', 10),
  'a new master under heavy traffic': scenario('scale-out', 12, [7, 'add'], [7, 'operator scale-out']),
  'too much data': scenario('too-big', 24, [16, 'node n1 CONFIG SET maxmemory 14mb']),
};

test.for(Object.entries(runs))('%s holds still, with squares of one scale on every server', ([name, run]) => {
  const recordings = play(run);
  expect(findingsIn(recordings)).toEqual([]);
  for (const { stage, frames } of recordings) {
    const units = frames.flatMap(({ marks }) => [...marks.values()].map(({ unit }) => unit));
    const withoutSquares = frames.flatMap(({ at, amounts, marks }) =>
      [...amounts.keys()].flatMap((server) => (marks.has(server) ? [] : `${server} at ${at / SECOND} s`)),
    );
    expect([...new Set(units)], stage).toHaveLength(1);
    expect(withoutSquares, stage).toEqual([]);
    expect(frames.some(({ isVote }) => isVote)).toBe(name.includes('failover'));
  }
});

const cache = { app: 'cache', rate: 200, 'client-retry': false } as const;

const runsWithJobs: Record<string, RunToPlay> = {
  'a cache that comes back empty': scenario('cache', 9, [1, 'kill n1'], [4, 'restart n1']),
  'a cache in a cluster': { ...failover, config: { ...failover.config, ...cache } },
  'an app with a fixed address': scenario('fixed-address', 20, [1, 'kill n1'], [7, 'restart n1']),
};

/** Adds the boxes of the application's signs, which may not move either. */
function geometryWithApp(scene: ShardsScene, input: StageInput): FrameGeometry {
  const geometry = geometryOf(scene, input);
  const { app, clients } = scene;
  const signs = [
    ...clients.map(({ name, box }) => [`${name}`, box] as const),
    ...(app?.people.map(
      (person, at) => [`person ${at}`, centredBox(person, person.size, person.size)] as const,
    ) ?? []),
    ...(app?.database ? [['database', app.database.box] as const] : []),
  ];
  return { ...geometry, boxes: new Map([...geometry.boxes, ...signs]) };
}

test.for(Object.entries(runsWithJobs))('%s holds still, with its people and its database', ([, run]) => {
  const recordings = playFrames(run, { view: shards, geometryOf: geometryWithApp });
  expect(findingsIn(recordings)).toEqual([]);
  for (const { stage, frames } of recordings)
    expect(
      frames.every(({ boxes }) => boxes.has('person 0') && boxes.has('w1')),
      stage,
    ).toBe(true);
});

test('a cluster with too many nodes for the stage is folded anew only by an action or a fault', () => {
  const recordings = play(scenario('six-masters-two-replicas', 13, [1, 'kill n5']));
  expect(findingsIn(recordings)).toEqual([]);
  const phone = recordings.find(({ stage }) => stage === 'phone')?.frames ?? [];
  expect(cardsAtEnd(phone)).toBeLessThan(18);
  expect(phone.at(-1)?.boxes.has('n5')).toBe(true);
});

/** Returns a run of nine masters, for whose cards no stage has room. */
function nineMasters(
  config: Partial<RunToPlay['config']>,
  ...rest: [number, ...[number, string][]]
): RunToPlay {
  const run = scenario('three-masters', ...rest);
  return { ...run, config: { ...run.config, masters: 9, replicas: 0, rate: 0, preload: 0, ...config } };
}

const foldedRuns: Record<string, readonly [run: RunToPlay, shownAtEnd: readonly string[]]> = {
  'a loss appears and expires': [
    nineMasters({}, 64, [0.5, 'node n7 SET foo 1'], [1, 'kill n7'], [1.5, 'restart n7']),
    ['n7'],
  ],
  'a cut master is replaced, and loses writes after the repair': [
    nineMasters({ replicas: 1 }, 13, [1, 'cut n7 | *'], [1, 'node n7 SET foo 1'], [10, 'heal']),
    ['n7'],
  ],
  'slots migrate from one master': [
    nineMasters({}, 6, [
      1,
      'operator reshard n1 --cluster-from n6 --cluster-to n7 --cluster-slots 200 --cluster-yes',
    ]),
    ['n6', 'n7'],
  ],
  'slots migrate from all masters': [nineMasters({}, 9, [1, 'add'], [1, 'operator scale-out']), ['n10']],
  'a hot key migrates': [
    nineMasters({ rate: 5, distribution: 'hot' }, 9, [1, 'operator rebalance n1 --cluster-weight n6=0']),
    ['n6'],
  ],
};

test.for(Object.entries(foldedRuns))('the fold stays while %s', ([, [run, shownAtEnd]]) => {
  const recordings = play(run);
  expect(findingsIn(recordings)).toEqual([]);
  for (const { stage, frames } of recordings) {
    const shown = [...(frames.at(-1)?.boxes.keys() ?? [])];
    expect(cardsAtEnd(frames), stage).toBeLessThan(run.config.masters * (1 + run.config.replicas));
    expect(shown, stage).toEqual(expect.arrayContaining([...shownAtEnd]));
  }
});

test('the scale grows when the data outgrows it, and stays when the fullest server dies', () => {
  const pairs = Array.from({ length: 1500 }, (_, at) => `{b}${at} 1`).join(' ');
  const recordings = play(
    scenario('three-masters', 4, [1, `node n1 MSET ${pairs}`], [2, 'kill n4'], [2, 'kill n1']),
  );
  expect(findingsIn(recordings)).toEqual([]);
  for (const { frames } of recordings) {
    const [first = NaN, ...later] = new Set(frames.flatMap(({ marks }) => marks.get('n2')?.unit ?? []));
    expect(later.map((unit) => unit > first)).toEqual([true]);
    expect(frames.at(-1)?.marks.get('n2')?.unit).toBe(later[0]);
  }
});

// In the last seed, a role changes under heavy traffic.
test.for([...sweep(40, 3), 270_110_014])('a random run holds still: seed %i', (seed) => {
  expect(findingsIn(play(randomRunToPlay(seed)))).toEqual([]);
});
