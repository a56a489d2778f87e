// The request in the middle does not outlive a change that makes it untrue.
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config } from '../../../src/engine/index.ts';
import { presetNamed } from '../../../src/runs/scenarios/presets.ts';
import { actionOf } from '../runs/randomRun.ts';
import { openPage } from './page.ts';
import type { Picture } from './page.ts';

function playing(scenario: string, speed: number, world: Partial<Config> = {}) {
  const config = parseConfig({ ...presetNamed(scenario)?.config, ...world }) as Config;
  const { press, picture } = openPage({ config, seed: 7, timeline: [] }, 1_000_000);
  press({ type: 'director', on: false }, { type: 'speed', speed }, { type: 'play' });
  /** The picture after each tick. */
  const watch = (ticks: number): Picture[] =>
    Array.from({ length: ticks }, () => {
      press();
      return picture();
    });
  function act(...lines: string[]): void {
    for (const line of lines) press({ type: 'act', action: actionOf(line) });
  }
  function until(isThere: (picture: Picture) => boolean): void {
    for (let tick = 0; tick < 300 && !isThere(picture()); tick++) press();
    expect(isThere(picture())).toBe(true);
  }
  return { act, watch, until, press, picture };
}

const hopsIn = (...pictures: Picture[]): string[] => [
  ...new Set(
    pictures.flatMap(
      ({ request }) => request?.hops.map(({ to, how, answer }) => `${to} ${how} ${answer}`.trim()) ?? [],
    ),
  ),
];
const shows = (hop: RegExp) => (picture: Picture) => hopsIn(picture).some((each) => hop.test(each));

test.for([2, 5, 10])('the lookup that gets the new address replaces the old one at %i×', (speed) => {
  const { act, until, watch, picture } = playing('sentinel', speed);
  act('kill n1');
  until(({ notes }) => notes.some((note) => note.type === 'foundMaster' && note.master !== 'n1'));
  const master = picture().nodes.find(({ name, role }) => role === 'master' && name !== 'n1');
  const seen = watch(10);
  expect(hopsIn(...seen).join()).not.toContain(':7000');
  expect(seen.filter(shows(new RegExp(`^s. ok ${master?.address}`))).length).toBeGreaterThan(7);
});

test('a failure is not drawn at a server that has come back, playing or paused', () => {
  const { act, until, watch, press, picture } = playing('replicas', 2);
  act('client c1 SET name Ada', 'kill n1', 'node n2 REPLICAOF NO ONE', 'client c1 SET name Bob');
  until(shows(/^n1 refused/));
  act('restart n1');
  expect(hopsIn(...watch(3))).not.toContain('n1 refused');
  press({ type: 'pause' });
  expect(hopsIn(picture())).not.toContain('n1 refused');
  press({ type: 'play' });
  expect(hopsIn(...watch(30))).not.toContain('n1 refused');
});

test.for([
  ['freeze n1', 'thaw n1'],
  ['cut w1 | n1', 'heal'],
] as const)('a timeout after %s leaves with %s', ([fault, repair]) => {
  const { act, until, watch, picture } = playing('replicas', 2);
  act(fault);
  until(shows(/^n1 timeout/));
  const { at } = picture();
  act(repair);
  const hops = watch(10).flatMap(({ request }) => request?.hops ?? []);
  expect(hops.filter(({ answeredAt }) => answeredAt !== null && answeredAt < at)).toEqual([]);
});

test('CLUSTERDOWN leaves when the cluster has recovered', () => {
  const { act, until, watch } = playing('three-masters', 2, { replicas: 0 });
  act('kill n1');
  until(shows(/CLUSTERDOWN/));
  act('restart n1');
  until(({ nodes }) => nodes.every((node) => 'clusterState' in node && node.clusterState === 'ok'));
  expect(hopsIn(...watch(10)).join()).not.toContain('CLUSTERDOWN');
});

test('MOVED leaves when the master that it names dies', () => {
  const { act, until, watch } = playing('three-masters', 1, { rate: 0 });
  act('node n1 GET foo');
  until(shows(/^n1 moved .*:7002/));
  act('kill n2');
  expect(watch(2).every(shows(/MOVED/))).toBe(true);
  act('kill n3');
  expect(hopsIn(...watch(5))).toEqual([]);
});

test('the OK to a write leaves when its master is demoted, and the OK to the demotion stays', () => {
  const { act, until, watch } = playing('replicas', 1, { rate: 0 });
  act('node n2 REPLICAOF NO ONE', 'node n2 SET name Ada');
  until(shows(/^n2 ok/));
  act('node n2 REPLICAOF 127.0.0.1 7000');
  expect(watch(5).every(shows(/^n2 ok/))).toBe(true);

  const cluster = playing('three-masters', 1, { rate: 0 });
  const heir = cluster.picture().nodes.find((node) => 'master' in node && node.master === 'n1');
  cluster.act(`node ${heir?.name} CLUSTER FAILOVER`);
  expect(cluster.watch(10).every(shows(/ ok OK/))).toBe(true);

  const watched = playing('sentinel', 10, { rate: 0 });
  watched.act('node s1 SENTINEL FAILOVER mymaster', 'node n1 SET name Ada');
  watched.until(shows(/^n1 ok/));
  watched.until(({ nodes }) => nodes[0]?.role === 'replica');
  expect(hopsIn(...watched.watch(3))).toEqual([]);
});

test('a paused picture drops the OK to a write when its master is demoted', () => {
  const { act, until, press, picture } = playing('sentinel', 10, { rate: 0 });
  act('node n2 REPLICAOF NO ONE');
  press({ type: 'seek', at: 15_000_000 });
  press({ type: 'speed', speed: 2 }, { type: 'play' });
  act('node n2 SET name Ada');
  until(shows(/^n2 ok/));
  press({ type: 'pause' });
  expect(hopsIn(picture())).toEqual(['n2 ok OK']);
  const { at } = picture();
  press({ type: 'play' });
  until(({ nodes }) => nodes[1]?.role === 'replica');
  press({ type: 'pause' });
  expect(picture().at - at).toBeLessThan(5_000_000);
  expect(hopsIn(picture())).toEqual([]);
});

const daemon = 'terminal t1 redis-server --port 7000 --daemonize yes';

test.for([
  ['replicas', 'kill n1', 'restart n1'],
  ['lab', `${daemon}; sleep 0.1; redis-cli -p 7000 SHUTDOWN`, daemon],
  ['lab', daemon.replace('7000', '7001'), daemon],
] as const)(
  "a terminal's refused connection leaves when the server starts (%#)",
  ([scenario, first, start]) => {
    const { act, until, watch, press, picture } = playing(scenario, 1, { rate: 0 });
    act(first);
    watch(5);
    act('terminal t1 redis-cli -p 7000 GET name');
    until(shows(/refused/));
    expect(watch(3).every(shows(/refused/))).toBe(true);
    act(start);
    watch(1);
    expect(hopsIn(...watch(3))).toEqual([]);
    press({ type: 'pause' });
    expect(hopsIn(picture())).toEqual([]);
  },
);
