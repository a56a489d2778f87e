// A figure draws the zones and hosts that its transcript names, or lists those that it leaves out.
import { expect, test } from 'vitest';
import { stillAfter } from './testdata/still.ts';

const places = ['db1', 'db2', 'app1', 'app2', 'app3'];
const oneEach = (field: 'zone' | 'host'): string[] => [
  'sentinel quorum=2',
  `server M1 10.0.0.1:6379 ${field}=db1`,
  `server R1 10.0.0.2:6379 ${field}=db2 master=M1`,
  ...[1, 2, 3].map((n) => `server s${n} 10.0.1.${n}:26379 ${field}=app${n}`),
  'run for=1s',
];

test.for([
  ['zone', 760],
  ['zone', 350],
  ['host', 760],
  ['host', 350],
] as const)('Flow draws a box for each %s at %i px, also for a sentinel alone', ([field, width]) => {
  const { svg, omittedPlaces } = stillAfter(oneEach(field), { view: 'flow', width });
  for (const place of places) expect(svg).toContain(`>${field} ${place}<`);
  expect(omittedPlaces).toEqual([]);
});

test.for(['flow', 'shards', 'ring'] as const)('%s lists exactly the places that it leaves out', (view) => {
  for (const field of ['zone', 'host'] as const) {
    const { svg, omittedPlaces } = stillAfter(oneEach(field), { view, bare: false });
    const missing = places.filter((place) => !svg.includes(place));
    expect(omittedPlaces).toEqual(missing.map((place) => `${field} ${place}`));
  }
});

test('hosts give way to zones, and are listed', () => {
  const lines = ['replication', 'server M zone=a host=box1', 'server R master=M zone=b host=box2'];
  expect(stillAfter(lines, { view: 'flow' }).omittedPlaces).toEqual(['host box1', 'host box2']);
});

test('neither addresses nor the zones of servers outside `only` are listed', () => {
  expect(stillAfter(oneEach('zone'), { view: 'flow', only: ['M1', 'R1'] }).omittedPlaces).toEqual([]);
});

test('Shards lists the servers for which it has no room', () => {
  const { svg, omittedPlaces = [] } = stillAfter(['cluster masters=3 replicas=5'], {
    view: 'shards',
    width: 760,
  });
  expect(omittedPlaces).not.toEqual([]);
  expect(svg).toContain(`+${omittedPlaces.length} nodes`);
});

test('Shards names the hosts in its cards if they have no room for rows', () => {
  const servers = [
    'a slots=0-5460',
    'b slots=5461-10922',
    'c slots=10923-16383',
    'a master=shard-pod0',
    'c master=shard-pod1',
    'b master=shard-pod2',
  ];
  const lines = ['cluster', ...servers.map((rest, at) => `server shard-pod${at} host=node-${rest}`)];
  expect(stillAfter(lines, { view: 'shards', width: 760 }).omittedPlaces).toEqual([]);
});
