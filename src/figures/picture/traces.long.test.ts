// The last picture of a topic keeps a trace of what has happened, until the next action.
import { expect, test } from 'vitest';
import { cutBounds } from '../../scene/diagram/cutBounds.ts';
import { estimateTextWidth, fontSizesFor } from '../../scene/diagram/fontSizes.ts';
import { crossesBox } from '../../scene/diagram/paths.ts';
import { flow } from '../../scene/flow/index.ts';
import { pausedIn } from './testdata/paused.ts';
import { after, drawn, textsOf } from './testdata/shards.ts';

const desktop = { width: 1060, height: 670 };
const phone = { width: 390, height: 480 };
const watched = 'sentinel replicas=1 down-after-milliseconds=2000 rate=1 reads=0% seed=7';

const flowAfter = (lines: readonly string[], size = desktop) => pausedIn(flow, lines, null, size).scene;

test('the people and the database tell of an outage that is over', () => {
  const site = ['standalone app=cache rate=200 client-retry=no save="" seed=7', 'run for=3s'];
  const outage = [...site, 'kill n1', 'run for=4s', 'restart n1', 'run for=6s'];
  const recovery = [...outage, 'workload rate=60', 'run for=15s'];
  const tracesAfter = (...lines: string[]) =>
    textsOf(drawn(after(...lines)).scene).filter((text) => /had failed|was overloaded/.test(text));
  expect(textsOf(drawn(after(...recovery)).scene)).toEqual(
    expect.arrayContaining([expect.stringMatching(/^70 % .*turned away$/), 'was overloaded']),
  );
  const reopened = [...outage, 'workload database-rate=1000', 'run for=15s'];
  const { app } = after(...reopened).data ?? {};
  expect(tracesAfter(...reopened)).toEqual([
    `all pages load again · ${app?.job === 'cache' && app.pagesFailed.toLocaleString('en')} had failed`,
    'was overloaded',
  ]);
  expect(textsOf(drawn({ ...after(...reopened), isCompared: true }).scene)).toContain('all pages load');
  for (const lines of [site, outage, [...recovery, 'workload rate=50']])
    expect(tracesAfter(...lines)).toEqual([]);
});

test.for([desktop, phone])('a healed partition leaves a line between its sides: $width px', (size) => {
  const healed = [watched, 'run for=3s', 'cut n1 w1 | n2 s1 s2 s3', 'run for=10s', 'heal', 'run for=20s'];
  const { walls, nodes } = flowAfter(healed, size);
  expect(walls).toMatchObject([{ kind: 'healed', names: ['n1'], words: { text: 'network was cut' } }]);
  const above = nodes.filter(({ watch, y }) => !watch && y < (walls[0]?.words?.y ?? 0));
  expect(above.map(({ name }) => name)).toEqual(['n1']);
  expect(flowAfter([...healed, 'kill s1'], size).walls).toEqual([]);
});

test('no line is left where the rows of both sides are mixed', () => {
  const lines = [watched.replace('replicas=1', 'replicas=2'), 'cut n2 | *', 'run for=1s', 'heal'];
  expect(flowAfter(lines).walls).toEqual([]);
});

test.for([desktop, phone])('a replica that a person has promoted says what it was: $width px', (size) => {
  const failover = ['kill n1', 'node n2 REPLICAOF NO ONE', 'run for=1s', 'repoint n2', 'run for=2s'];
  const lines = ['replication replicas=1 rate=1 reads=0%', 'run for=3s', ...failover];
  const labelAfter = (...more: string[]) =>
    flowAfter([...lines, ...more], size)
      .nodes[1]?.label?.lines.map(({ text }) => text)
      .join(' ');
  expect(labelAfter()).toMatch(/^new master.*was a replica/);
  expect(labelAfter('restart n1')).not.toContain('replica');
});

test.for([desktop, phone])('lost replies have scissors: $width px', (size) => {
  const lines = [`${watched} app=orders`, 'run for=3s', 'cut n1 -> w1', 'run for=2s'];
  expect(flowAfter(lines, size).walls).toMatchObject([{ names: ['n1', 'w1'], signs: [{ kind: 'cut' }] }]);
  expect(flowAfter([...lines, 'kill n1'], size).walls).toEqual([]);
});

test('the line of the sentinels does not cross the words of a healed cut', () => {
  const healed = [watched, 'run for=3s', 'cut n1 w1 | n2 s1 s2 s3', 'run for=10s', 'heal', 'run for=20s'];
  const { walls, lines = [], layout } = flowAfter(healed, { width: 683, height: 250 });
  expect(walls).toMatchObject([{ kind: 'healed' }]);
  expect(lines).not.toEqual([]);
  const letters = { type: layout.type ?? fontSizesFor(layout.width, 'auto'), measure: estimateTextWidth };
  expect(cutBounds(walls, letters).filter((box) => lines.some(({ path }) => crossesBox(path, box)))).toEqual(
    [],
  );
});
