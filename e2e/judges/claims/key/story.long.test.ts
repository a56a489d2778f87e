// What a person who follows a key sees on the page: whom the field asks, the order of the story, and the words for commands.
import { expect, test } from 'vitest';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { commandText } from '../../../../src/i18n/formatting/wire.ts';
import { parseConfig } from '../../../../src/engine/index.ts';
import type { Action, Config } from '../../../../src/engine/index.ts';
import { presetNamed } from '../../../../src/runs/scenarios/presets.ts';
import { keyEventText, withKeyEvents } from '../../../../src/story/chapters/keyChapters.ts';
import { latestCommandOnKey } from '../../../../src/story/commands/commands.ts';
import { chooseFieldSender } from '../../../../src/story/commands/sender.ts';
import { chaptersOf, withLostWriteCounts } from '../../../../src/story/chapters/index.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { storyEntriesOf } from '../../../../src/story/chapters/entries.ts';
import { openPage } from '../../picture/page.ts';

function open(name: string, at: number) {
  const { config, timeline = [] } = presetNamed(name) ?? {};
  const page = openPage({ config: parseConfig({ ...config, rate: 5 }) as Config, seed: 7, timeline }, at);
  page.press({ type: 'follow', key: 'Mina' });
  return {
    ...page,
    act: (action: Action) => page.press({ type: 'act', action }),
    send(argv: readonly string[], id = chooseFieldSender(page.picture(), page.picture().clients)): void {
      page.press({ type: 'act', action: { type: 'command', id, argv } });
      page.press({ type: 'seek', at: page.picture().at + 100_000 });
    },
    titles() {
      const { notes, keyView } = page.picture();
      return withKeyEvents(chaptersOf(notes, { preset: null }), keyView).map(
        (each) => ('summary' in each ? chapterText(each, en) : keyEventText(each, 'Mina', en)).title,
      );
    },
  };
}

test('in a split brain, a person writes where the clients do, and loses that write', () => {
  const page = open('split-brain', 12_100_000);
  page.send(['GET', 'other'], 'c2');
  expect(page.titles()).not.toContain('Clients follow');
  page.send(['SET', 'Mina', 'one']);
  expect(page.picture().keyView?.write?.by).toBe('n1');
  page.act({ type: 'heal' });
  page.press({ type: 'seek', at: 40_000_000 });
  expect(page.titles()).toContain('Your write to Mina is lost');
  expect(chooseFieldSender(page.picture(), page.picture().clients)).toBe('c1');
});

test.each([
  ['before the cut', 0, true],
  ['during the cut', 1, false],
])('a lost write is called a background client’s only if it was: a SET %s', (_, position, isSaid) => {
  const config = parseConfig({
    deployment: 'sentinel',
    masters: 1,
    replicas: 1,
    rate: 1,
    reads: 0,
    'key-names': 'background',
  });
  const page = openPage({ config: config as Config, seed: 7, timeline: [] }, 3_000_000);
  const actions: Action[] = [{ type: 'cut', from: ['n1'], to: ['n2'], oneWay: false }];
  actions.splice(position, 0, { type: 'command', id: 'c1', argv: ['SET', 'Mina', 'one'] });
  for (const action of [...actions, { type: 'kill', id: 'n1' } as const]) {
    page.press({ type: 'act', action });
    page.press({ type: 'seek', at: page.picture().at + 1_000_000 });
  }
  page.press({ type: 'seek', at: 20_000_000 });
  const { notes, nodes, totals } = page.picture();
  const lines = withLostWriteCounts(chaptersOf(notes, { preset: null }), totals.writesLost, nodes)
    .filter(({ summary }) => summary.type === 'lost')
    .map((chapter) => chapterText(chapter, en).line);
  expect(lines.map((line) => /background client/.test(line))).toEqual([isSaid]);
});

test('a SET is told alike from the key field and from the terminal', () => {
  function told(action: Action) {
    const page = open('three-masters', 1_000_000);
    page.send(['GET', 'Mina'], 'c1'); // the client learns the slot table
    page.act(action);
    page.press({ type: 'seek', at: 1_200_000 });
    const { notes, keyView } = page.picture();
    return storyEntriesOf(chaptersOf(notes, { preset: null }), keyView, notes).flatMap(
      ({ set }) => set ?? [],
    );
  }
  const field = told({ type: 'command', id: 'c1', argv: ['SET', 'Mina', 'one'] });
  expect(field).toMatchObject([{ slot: expect.any(Number) as number, sentTo: [expect.any(String)] }]);
  expect(told({ type: 'type', id: 't1', line: 'redis-cli -c -p 7000 SET Mina one' })).toEqual(field);
});

test('the write of a script is followed like any other', () => {
  const page = open('split-brain', 12_100_000);
  page.send(['EVAL', "redis.call('set', KEYS[1], 'one') return 1", '1', 'Mina']);
  expect(page.picture().keyView?.write?.by).toBe('n1');
  expect(latestCommandOnKey(page.picture().notes, 'Mina')?.argv[0]).toBe('EVAL');
  page.act({ type: 'heal' });
  page.press({ type: 'seek', at: 40_000_000 });
  expect(page.titles()).toContain('Your write to Mina is lost');
});

test.each([['EXPIRE Mina 500'], ['DEL Mina']])(
  'a split brain loses %s, and the key has not survived',
  (line) => {
    const page = open('split-brain', 1_000_000);
    page.send(['SET', 'Mina', '100']);
    page.press({ type: 'seek', at: 6_000_000 });
    page.send(line.split(' '));
    page.press({ type: 'seek', at: 22_000_000 });
    page.act({ type: 'heal' });
    page.press({ type: 'seek', at: 43_000_000 });
    expect(page.titles()).toContain('Your write to Mina is lost');
    expect(page.titles()).not.toContain('Your key "Mina" survived');
  },
);

test('a write is lost if its master dies while the reply is on its way', () => {
  const page = open('alone', 1_000_000);
  page.act({ type: 'command', id: 'c1', argv: ['SET', 'Mina', 'one'] });
  while (!page.picture().keyView?.copies[0]?.value) page.press({ type: 'seek', at: page.picture().at + 50 });
  page.act({ type: 'kill', id: 'n1' });
  page.press({ type: 'seek', at: 1_100_000 });
  expect(page.titles()).toContain('Your write to Mina is lost');
});

test('a loss stays before a restart of the same instant', () => {
  const page = open('alone-rdb', 7_000_000);
  page.send(['SET', 'Mina', 'one']);
  page.act({ type: 'kill', id: 'n1' });
  const before = page.titles();
  expect(before).toContain('Your write to Mina is lost');
  page.act({ type: 'restart', id: 'n1' });
  expect(page.titles().slice(0, before.length)).toEqual(before);
});

test('a key with a space is quoted in the story and in the featured request', () => {
  expect(commandText(['SET', 'Mina Kim', ''])).toBe('SET "Mina Kim" ""');
  const page = open('smallest', 1_000_000);
  page.press({
    type: 'act',
    action: { type: 'command', id: 'c1', argv: ['GET', 'Mina Kim'] },
    isTyped: true,
    lingers: true,
  });
  page.play('director', { ticks: 3 });
  expect(page.picture().request?.text).toBe('GET "Mina Kim"');
});

test('a master whose cut link leads to a dead server has its usual label', () => {
  const page = open('three-masters', 1_000_000);
  page.act({ type: 'cut', from: ['n1'], to: ['n4'], oneWay: false });
  page.act({ type: 'kill', id: 'n1' });
  page.press({ type: 'seek', at: 12_000_000 });
  const label = page.picture().scene.nodes.find(({ name }) => name === 'n4')?.label;
  expect(label?.lines[1]?.text).toBe('replaces n1');
});

test('[N20] a first command does not get through a cut that keeps the clients out', () => {
  const page = open('three-masters', 1_000_000);
  const owner = 'n2'; // of the key "name"
  page.press({ type: 'follow', key: 'name' });
  page.act({ type: 'cut', from: [owner], to: ['*'], oneWay: false });
  page.press({ type: 'seek', at: 1_100_000 });
  page.send(['SET', 'name', 'Ada']);
  expect(page.picture().keyView?.copies.filter(({ value }) => value)).toEqual([]);
  page.press({ type: 'seek', at: 15_000_000 });
  page.send(['GET', 'name']); // times out at n2, so that the client reads the slots again
  page.press({ type: 'seek', at: 17_000_000 });
  page.send(['SET', 'name', 'Grace']);
  expect(page.picture().keyView?.write?.by).toBe('n5');
});
