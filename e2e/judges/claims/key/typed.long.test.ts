// Commands typed into the field on the stage: which client sends them, and what the story says of their way.
import { expect, test } from 'vitest';
import { parseConfig } from '../../../../src/engine/index.ts';
import type { Config } from '../../../../src/engine/index.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { presetNamed } from '../../../../src/runs/scenarios/presets.ts';
import { keyEventText, setChapterText } from '../../../../src/story/chapters/keyChapters.ts';
import {
  chooseFieldSender,
  chooseSentinelFor,
  chooseServerFor,
} from '../../../../src/story/commands/sender.ts';
import { micros } from '../../../../src/offers/actions/offer.ts';
import { chaptersOf } from '../../../../src/story/chapters/index.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { storyEntriesOf } from '../../../../src/story/chapters/entries.ts';
import { checkClaims } from '../checkClaims.ts';
import { following } from '../../runs/keyRun.ts';
import { openPage } from '../../picture/page.ts';
import { cluster, judged, runOf } from '../judged.ts';
import { keyJudge } from './index.ts';

function open(name: string, key: string) {
  const { config, timeline = [] } = presetNamed(name) ?? {};
  const world = { config: parseConfig({ ...config, rate: 5 }) as Config, seed: 7, timeline };
  const page = openPage(world, 1_000_000);
  page.press({ type: 'follow', key });
  const sender = (): string => chooseFieldSender(page.picture(), page.picture().clients);
  const wait = (ms: number) => page.press({ type: 'seek', at: page.picture().at + ms * 1000 });
  return {
    ...page,
    sender,
    wait,
    type(line: string, ms = 50): void {
      page.press({ type: 'act', action: { type: 'command', id: sender(), argv: line.split(' ') } });
      wait(ms);
    },
    story(): string {
      const { notes, keyView } = page.picture();
      const texts = storyEntriesOf(chaptersOf(notes, { preset: null }), keyView, notes).map(({ of, set }) =>
        set ? setChapterText(set, en) : 'summary' in of ? chapterText(of, en) : keyEventText(of, key, en),
      );
      return texts.map(({ title, line }) => `${title} / ${line}`).join('\n');
    },
  };
}

test('a redirected SET is told in order, and its OK once', () => {
  const page = open('three-masters', 'name');
  page.type('SET name Ada');
  expect(page.story().split('\n').slice(-3)).toEqual([
    'You sent SET name Ada / The key belongs to slot 5798.',
    expect.stringMatching(/^n\d answers: moved to n2/),
    'You set name to "Ada" / n2 said OK and sent a copy to n5.',
  ]);
});

test('a cut that treats all clients alike leaves the person their client, and its slot table', () => {
  const page = open('three-masters', 'grade');
  page.type('SET grade A');
  page.press({ type: 'act', action: { type: 'cut', from: ['n4'], to: ['*'], oneWay: false } });
  page.wait(2000);
  expect(page.sender()).toBe('c1');
  page.type('SET grade B');
  expect(page.story().split('You set grade to "B"')[1]).not.toMatch(/moved to|another client/);
});

test('the story tells of another client once, and that client stays after the cut', () => {
  const page = open('three-masters', 'grade');
  page.type('SET grade A');
  page.press({ type: 'act', action: { type: 'cut', from: ['n4'], to: ['w1'], oneWay: false } });
  page.wait(100);
  page.type('SET grade B');
  page.press({ type: 'act', action: { type: 'heal' } });
  page.wait(100);
  expect(page.sender()).toBe('c0');
  page.type('GET grade');
  expect(page.story().match(/^.*another client.*$/gm)).toEqual([
    expect.stringMatching(/^You sent SET grade B \/ It went through another client \(c0\)/),
  ]);
  expect(page.story()).toContain('You sent GET grade / ');
});

test.each([
  ['GET hello', 'You sent GET hello'],
  ['SET hello D', 'You set hello to "D"'],
])('%s is retried, and overtaken by a later write', (line, title) => {
  const page = open('partition', 'hello');
  page.type('SET hello A', 4200);
  page.type('SET hello B', 9200);
  page.type(line);
  page.type('SET hello C', 1000);
  const told = page.story().split('\n');
  expect(told.find((each) => each.startsWith(title))).toMatch(
    /retried after CLUSTERDOWN\. The answer came \d+ ms later, at 14\.\d s\./,
  );
  expect(told.find((each) => each.startsWith('You set hello to "A"'))).not.toContain('later');
});

test('the judges accept a wait, another client and an overtaken write', () => {
  const lines = [
    cluster,
    'client c1 SET name Ada\nrun for=1s\nfreeze n2\nclient c1 GET name wait=no\nrun for=300ms\nthaw n2\nrun for=1s',
    'cut n2 | n1 n3 n4 n5 n6\nrun for=6s\nclient c1 SET name Eve wait=no\nrun for=10ms\nclient c0 SET name Mina\nrun for=1s',
  ];
  const { story } = judged(...lines);
  expect(story).toMatch(/You sent GET name.*The answer came 30\d ms later, at 3\.3 s\./);
  expect(story).toContain('another client (c0)');
  expect(checkClaims(following(runOf(lines.join('\n')), 'name'), [keyJudge])).toEqual([]);
});

test('the story names the node that answers a command without a key', () => {
  const { story } = judged(cluster, 'client c1 DBSIZE', 'run for=1s');
  expect(story).toMatch(/You sent DBSIZE \/ Answer from n\d: \(integer\) \d+/);
});

test('a SENTINEL command goes to the selected sentinel, or else to one that runs', () => {
  const page = open('sentinel', 'lock');
  page.press({ type: 'act', action: { type: 'kill', id: 's1' } });
  page.wait(100);
  const { nodes } = page.picture();
  const targets = [null, 'n1', 's1', 's3'].map((selection) =>
    chooseSentinelFor(['sentinel', 'masters'], { nodes, selection }),
  );
  expect(targets).toEqual(['s2', 's2', 's2', 's3']);
  expect(chooseSentinelFor(['GET', 'a'], { nodes, selection: 's3' })).toBeNull();
});

test('a command for one server goes to the selected node of a cluster, or else to the first master', () => {
  const page = open('three-masters', 'a');
  page.press({ type: 'act', action: { type: 'kill', id: 'n1' } });
  page.wait(100);
  const { nodes } = page.picture();
  const target = (line: string, selection: string | null, isCluster = true) =>
    chooseServerFor(line.split(' '), { nodes, selection }, isCluster);
  expect([null, 'n1', 'n6'].map((selection) => target('config get maxmemory', selection))).toEqual([
    'n2',
    'n2',
    'n6',
  ]);
  expect([target('GET a', 'n6'), target('INFO', 'n6', false)]).toEqual([null, null]);
});

test.each([
  ['kill', 0, 'survived / n4 had "a" when it became master. It arrived after the kill'],
  ['kill', 900, /survived \/ n4 had "a" when it became master\.$/m],
  ['unplug', 0, 'Your write to b is lost'],
] as const)('a write on a slow link, and %s after %d ms', (type, ms, expected) => {
  const page = open('three-masters', 'b');
  page.press({ type: 'act', action: { type: 'link', from: 'n1', to: 'n4', latency: micros(500_000) } });
  page.type('SET b a', 100 + ms);
  page.press({ type: 'act', action: { type, id: 'n1' } });
  page.wait(12_000);
  expect(page.story()).toMatch(expected);
});
