// What the picture and the story show of the user's own commands and keys, and where Undo lands.
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Action, Config } from '../../../src/engine/index.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import { offerContextOf } from '../../../src/offers/actions/context.ts';
import {
  clientSettingsIn,
  settingActions,
  settingChoices,
  settingsIn,
} from '../../../src/offers/menus/settings.ts';
import { presetFor } from '../../../src/runs/scenarios/presets.ts';
import { chaptersOf } from '../../../src/story/chapters/index.ts';
import { storyEntriesOf } from '../../../src/story/chapters/entries.ts';
import { terminalErrorCount } from '../../../src/story/chapters/errorReplies.ts';
import { ownKeyGroupText } from '../../../src/story/chapters/ownKeyEvents.ts';
import { toneOfSummary } from '../../../src/story/chapters/kinds.ts';
import { kill, operate, restart, say, startPreset } from '../../../src/story/testdata/playPreset.ts';
import { actionText } from '../../../src/web/panels/time/actionText.ts';
import { openPage } from './page.ts';

function open(options: Partial<Config> = {}, { hasShards = false } = {}) {
  const config = parseConfig({ rate: 10, 'cluster-node-timeout': 1000, ...options }) as Config;
  const page = openPage({ config, seed: 7, timeline: [] }, 2_000_000, { hasShards });
  const wait = (us: number) => page.press({ type: 'seek', at: page.picture().at + us });
  const act = (action: Action, ...followedBy: readonly Action[]) =>
    page.press({ type: 'act', action, followedBy });
  function entries() {
    const { notes, keyView } = page.picture();
    return storyEntriesOf(chaptersOf(notes, { preset: null }), keyView, notes);
  }
  return {
    ...page,
    wait,
    act,
    entries,
    send(...lines: readonly string[]): void {
      for (const line of lines) {
        act(say('c1', line));
        wait(100_000);
      }
    },
    keyTexts: () => entries().flatMap(({ group }) => (group ? ownKeyGroupText(group, en) : [])),
    tones: () => entries().flatMap(({ of }) => ('summary' in of ? toneOfSummary(of.summary) : [])),
    noteTypes: () => page.picture().notes.map(({ type }) => type),
  };
}

const type = (line: string): Action => ({ type: 'type', id: 't1', line });

test('a refusal in the terminal is red, is counted, and stays at its server until the next action', () => {
  const page = open({ deployment: 'replication', masters: 1 });
  page.act(type('redis-cli -p 7001 SET foo bar'));
  page.play(1, { ticks: 80 });
  const { scene, notes } = page.picture();
  expect(scene.rays.filter(({ kind }) => kind === 'error')).toMatchObject([{ server: 'n2' }]);
  expect([page.tones(), terminalErrorCount(notes)]).toEqual([['failed'], 1]);
  page.act({ type: 'workload', rate: 20 });
  page.wait(500_000);
  expect(page.picture().request?.client).toBe('w1');
});

test('an error after a redirect is not green, and CROSSSLOT marks each slot', () => {
  const page = open();
  page.send('SET name Ada', 'HSET name first Ada', 'HINCRBY foo a b');
  expect(page.tones().at(-1)).toBe('failed');
  page.send('MGET name foo');
  expect(page.picture().scene.mark?.angles).toHaveLength(2);
});

test('the story names all keys that moved', () => {
  const page = open({ keys: 20 });
  page.press({ type: 'follow', key: 'other' });
  page.send('SET name Ada', 'SET pet cat', 'SET b 1');
  page.act({ type: 'add' }, operate('scale-out n7'));
  page.wait(40_000_000);
  const moved = page.picture().keyView?.own?.kept.filter(({ master }) => master === 'n7') ?? [];
  expect(moved.map(({ key }) => key)).toEqual(['name', 'pet']);
  expect(page.keyTexts()).toMatchObject([
    {
      title: '2 of your keys moved to n7',
      line: expect.stringMatching(/name and pet|pet and name/) as string,
    },
  ]);
});

test('the story names all keys that lost a write', () => {
  const page = open({ deployment: 'standalone', masters: 1, replicas: 0, rate: 0 });
  page.press({ type: 'follow', key: 'b' });
  page.send('SET a 1', 'SET b 2');
  page.act(kill('n1'), restart('n1'));
  page.wait(1_000_000);
  expect(page.keyTexts()).toEqual([
    { title: 'Your writes to 2 keys are lost', line: 'Your writes to a and b had been acknowledged.' },
  ]);
});

test('the story gives each of Redis’s terms once', () => {
  const page = open();
  for (const master of ['n1', 'n2']) {
    page.act(kill(master));
    page.wait(5_000_000);
  }
  const terms = page.entries().flatMap(({ term }) => term ?? []);
  expect(terms.filter((term) => term.endsWith('FAIL'))).toEqual(['PFAIL', 'FAIL']);
});

test('Undo takes back one press, also if another has the same instant, and shows the result of that one', () => {
  const page = open();
  page.act(kill('n1'));
  page.act(kill('n5'), restart('n5'));
  page.wait(10_000_000);
  page.press({ type: 'undo' });
  expect(page.timeline().map(({ action }) => action)).toEqual([kill('n1')]);
  expect(page.noteTypes()).toContain('promoted');
  page.press({ type: 'undo' });
  expect([page.timeline(), page.picture().at]).toEqual([[], 2_000_000]);
});

test('Undo lands after the reply to the command before, and does not skip a failover for it', () => {
  const page = open({ 'cluster-node-timeout': 5000 });
  page.act(kill('n1'));
  page.act(say('c1', 'SET foo bar'));
  page.act(kill('n5'));
  page.wait(20_000_000);
  page.press({ type: 'undo' });
  expect(page.noteTypes()).toContain('reply');
  expect(page.noteTypes()).not.toContain('promoted');
});

test.each([0, 1000, 700_000, 1_300_000])(
  'Undo never goes past the instant at which it is pressed, %i µs later',
  (us) => {
    for (const first of [kill('n1'), say('c1', 'BLPOP queue 0'), operate('scale-out')]) {
      const page = open({ 'cluster-node-timeout': 5000 });
      page.act(first);
      page.act(kill('n5'));
      page.wait(us);
      const { at } = page.picture();
      page.press({ type: 'undo' });
      expect(page.timeline().map(({ action }) => action)).toEqual([first]);
      expect(page.picture().at).toBeLessThanOrEqual(at);
    }
  },
);

const settingWords = {
  nodeTimeout: 'cluster-node-timeout',
  coverage: 'cluster-require-full-coverage',
  downAfter: 'down-after-milliseconds',
  quorum: 'quorum',
  priority: 'replica-priority',
  minReplicas: 'min-replicas-to-write',
  maxLag: 'min-replicas-max-lag',
  backlog: 'repl-backlog-size',
  disk: 'appendonly',
  fsync: 'appendfsync',
  memory: 'maxmemory',
  speed: 'speed',
  clientTimeout: 'client’s timeout',
  clientRetry: 'retries',
  clientDiscovery: 'follows a failover',
  cacheTtl: 'TTL',
  databaseRate: 'database’s query rate',
  databaseTimeout: 'database’s timeout',
};

/** Matches a setting's label in the Settings tab, or the words of the action that changes it. */
const nameOfSetting = (name: keyof typeof settingWords): RegExp =>
  new RegExp(`^${en.menus.settings.names[name]}: |${settingWords[name]}`);

test.each(['three-masters', 'cache-sentinel', 'catching-up'] as const)(
  'Undo and Redo name each setting of %s',
  (preset) => {
    const context = offerContextOf(startPreset(preset).look());
    const page = open(presetFor(preset).config);
    const named = (button: 'undo' | 'redo') => {
      const timed = page.stores.state.getState().branches[button];
      return timed && actionText(en, timed.action);
    };
    for (const name of [...settingsIn(context), ...clientSettingsIn(context)])
      for (const values of settingChoices(name, context)) {
        const [action, ...followedBy] = settingActions(name, values, context) as [Action, ...Action[]];
        page.press({ type: 'act', action, followedBy });
        const itsName = nameOfSetting(name);
        expect(named('undo')).toMatch(itsName);
        page.press({ type: 'undo' });
        expect(named('redo')).toMatch(itsName);
      }
  },
);

test.each([6, 12])(
  'a key that stays on its server is drawn before the outlines of %i that have left',
  (length) => {
    const page = open(presetFor('grow').config, { hasShards: true });
    const leaving = Array.from({ length }, (_, index) => `{name}:cart:${index}`);
    page.send('SET bar 1', ...leaving.map((key) => `SET ${key} 1`));
    page.act(operate('make-cluster'));
    page.wait(30_000_000);
    const { nodes, shards } = page.picture();
    expect(nodes.filter(({ role }) => role === 'master')).toHaveLength(3);
    const onFirst = shards?.cards.flatMap(({ keys }) => keys).filter(({ server }) => server === 'n1') ?? [];
    expect(onFirst.filter(({ state }) => state === 'stored').map(({ key }) => key)).toContain('bar');
    expect(onFirst.some(({ state }) => state === 'gone')).toBe(true);
  },
);
