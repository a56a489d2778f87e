// The picture of somebody's own servers: any numbers of replicas, any names, zones and hosts.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ring as view } from './index.ts';
import { create } from '../../engine/index.ts';
import type { GivenServer } from '../../engine/servers.ts';
import { distance } from '../diagram/geometry.ts';
import { abbreviateNames } from '../diagram/abbreviations.ts';
import type { StageInput } from '../diagram/input.ts';
import { withWhatIf } from '../diagram/withWhatIf.ts';
import { createStageState, updateStageState } from '../stage/stageState.ts';
import { stageInputWith } from '../testdata/cluster.ts';
import { estimateTextWidth } from '../diagram/fontSizes.ts';
import type { RingScene } from './shapes.ts';

const laptop = { width: 1060, height: 690 };
const phone = { width: 390, height: 420 };

function pictureOf(
  servers: readonly GivenServer[],
  size = laptop,
  more: Partial<StageInput> = {},
): RingScene {
  const { nodes, ring } = create({ servers, rate: 0 }, 1).survey();
  return updateStageState(
    createStageState(size, estimateTextWidth, view),
    { ...stageInputWith({ nodes, ring }), ...more },
    0,
  ).scene;
}

/** A master for each number of replicas. Three zones, and two servers on each host. */
function cluster(replicas: readonly number[], weights = replicas.map(() => 1)): GivenServer[] {
  const upTo = (count: number) => weights.slice(0, count).reduce((sum, weight) => sum + weight, 0);
  const border = (at: number) => Math.round((16_384 * upTo(at)) / upTo(replicas.length));
  const roles = [
    ...replicas.map((_, at) => ({ slots: [[border(at), border(at + 1) - 1] as const] })),
    ...replicas.flatMap((count, at) => Array.from({ length: count }, () => ({ master: `cache-${at}` }))),
  ];
  const hosts = Math.ceil(roles.length / 2);
  return roles.map((role, at) => ({
    ...role,
    name: `cache-${at}`,
    ip: `10.0.0.${(at % hosts) + 1}`,
    zone: `eu-west-1${'abc'[(at % hosts) % 3]}`,
  }));
}

test('each replica is nearest to its own master, and has its colour', async () => {
  const shards = fc.array(fc.tuple(fc.nat(5), fc.integer({ min: 1, max: 40 })), {
    minLength: 1,
    maxLength: 24,
  });
  await fc.assert(
    fc.property(shards, fc.constantFrom(laptop, phone), (drawn, size) => {
      const servers = cluster(
        drawn.map(([replicas]) => replicas),
        drawn.map(([, weight]) => weight),
      );
      const { nodes } = pictureOf(servers, size);
      const masters = nodes.filter(({ role }) => role === 'master');
      expect(new Set(masters.map(({ shard }) => shard)).size).toBe(masters.length);
      nodes.forEach((node, at) => {
        const [nearest] = masters.toSorted((a, b) => distance(a, node) - distance(b, node));
        expect([nearest?.name, nearest?.shard]).toEqual([servers[at]?.master ?? node.name, node.shard]);
      });
    }),
    { numRuns: 40 },
  );
});

describe('marks', () => {
  test.each([
    ['cache-0 cache-1 cache-12', '0 1 12'],
    ['10.0.1.11 10.0.2.12', '11 12'],
    ['10.0.1.5 10.0.2.5', '1 2'],
    ['redis-leader-0 redis-leader-1 redis-follower-0', 'l0 l1 f0'],
    ['prod-0001-001 prod-0001-002 prod-0002-001', '1-1 1-2 2-1'],
    ['11-6379 12-6379 12-6380 s1', '11-9 12-9 12-0 s1'],
    ['11-7000 12-7000 12-7001 13-7000 13-7001', '11-0 12-0 12-1 13-0 13-1'],
    ['1-7001 1-7002 2-7001', '1-1 1-2 2-1'],
    ['master A B', 'M A B'],
    ['master1 A B', 'M1 A B'],
    ['Master-A n2', 'MA n2'],
    ['redis-master n2', 'RM n2'],
    ['master master-2', 'M M2'],
    ['Master-A Master-B A B', 'MA MB A B'],
    ['primary replica-1 replica-2', 'p r1 r2'],
    ['10.0.1.11 s1', '11 s1'],
  ])('of %s are %s', (names, marks) => {
    expect([...abbreviateNames(names.split(' ')).values()].join(' ')).toBe(marks);
  });

  test('are short, and no two are alike', async () => {
    const name = fc.string({ unit: fc.constantFrom('a', 'b', '1', '2', '379', '-', '.'), minLength: 1 });
    await fc.assert(
      fc.property(fc.uniqueArray(name, { maxLength: 30 }), (names) => {
        const marks = [...abbreviateNames(names).values()];
        expect(new Set(marks).size).toBe(names.length);
        for (const mark of marks) expect(mark).toMatch(/^.{1,4}$/);
      }),
    );
  });
});

test.each([[[2, 1, 3, 1, 2]], [Array<number>(6).fill(2)]])(
  'a laptop shows each name: replicas %j',
  (replicas) => {
    const { nodes } = pictureOf(cluster(replicas));
    expect(nodes.map(({ label }) => label?.lines[0]?.text)).toEqual(nodes.map(({ name }) => name));
  },
);

test.each([250, 270, 290, 420])('a dead master keeps its name on a phone, in %i px', (height) => {
  const servers = cluster([1, 1, 1]).map(({ zone: _, ...server }) => server);
  const { nodes, ring } = create({ servers, rate: 0 }, 1).survey();
  const damaged = nodes.map((node, at) => (at < 2 ? ({ ...node, process: 'dead' } as const) : node));
  const picture = pictureOf(servers, { width: 390, height }, stageInputWith({ nodes: damaged, ring }));
  expect(picture.nodes.slice(0, 2).map(({ label }) => label?.lines[0]?.text)).toEqual(['cache-0', 'cache-1']);
});

describe('tags', () => {
  test.each([
    [6, phone],
    [30, laptop],
    [30, phone],
    [120, laptop],
    [120, phone],
  ])('say the zone of each of %i servers on %j', (count, size) => {
    const servers = cluster(Array<number>(count / 3).fill(2));
    const { tags } = pictureOf(servers, size);
    const zones = servers.map(({ name }) => tags.find((tag) => tag.name === name)?.text.slice(0, 1));
    expect(zones).toEqual(servers.map(({ zone }) => zone?.slice(-1)));
    expect(tags.filter(({ legend }) => legend !== '')).toHaveLength(1);
  });

  test('leave the zone to the labels, and say only the hosts that are shared', () => {
    const { tags } = pictureOf(cluster([1, 1, 0]));
    expect(tags.flatMap(({ name, text }) => (name ? `${name} on ${text}` : [])).toSorted()).toEqual([
      'cache-0 on 1',
      'cache-1 on 2',
      'cache-3 on 1',
      'cache-4 on 2',
    ]);
  });
});

test('a loss that is thought of marks its servers, and takes the place of the client', () => {
  const whatIf = { names: ['cache-0', 'cache-4'], title: 'what if', line: 'zone a is lost' };
  const { nodes, centre, clients, rays } = pictureOf(cluster([1, 1, 1]), laptop, { whatIf });
  expect(nodes.flatMap(({ name, lost }) => (lost ? name : []))).toEqual(whatIf.names);
  expect(centre?.lines.map(({ text }) => text).join(' ')).toBe('what if zone a is lost');
  expect([clients, rays]).toEqual([[], []]);
});

test.each([laptop, phone])('a replica without a known master is no master, at %j', (size) => {
  const { nodes, ring } = create(
    { servers: [...cluster([0, 0, 0]), { name: 'stray' }], rate: 0 },
    1,
  ).survey();
  const whatIf = { names: [], title: 'now', line: 'as pasted', masterless: ['stray'] };
  const scene = pictureOf(cluster([0, 0, 0]), size, withWhatIf(stageInputWith({ nodes, ring }), whatIf));
  const { look, label, spoken } = scene.nodes.find(({ name }) => name === 'stray') ?? {};
  expect(look).toBe('replica');
  expect([spoken, ...(label?.lines ?? []).map(({ text }) => text)].join()).not.toMatch(/master|null/);
});
