// A script that writes and then fails, and the words for a stream, as a person who follows the key reads them.
import { expect, test } from 'vitest';
import { parseConfig } from '../../../../src/engine/index.ts';
import type { Action, Config } from '../../../../src/engine/index.ts';
import type { Catalogue } from '../../../../src/i18n/index.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../../src/i18n/ko/index.ts';
import { presetNamed } from '../../../../src/runs/scenarios/presets.ts';
import { keyEventText, withKeyEvents } from '../../../../src/story/chapters/keyChapters.ts';
import { chaptersOf } from '../../../../src/story/chapters/index.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { openPage } from '../../picture/page.ts';

function open(name: string) {
  const config = parseConfig({ ...presetNamed(name)?.config, rate: 0 }) as Config;
  const page = openPage({ config, seed: 7, timeline: [] }, 1_000_000);
  page.press({ type: 'follow', key: 'orders' });
  const wait = (time: number) => page.press({ type: 'seek', at: page.picture().at + time });
  return {
    act(action: Action, time = 100_000): void {
      page.press({ type: 'act', action });
      wait(time);
    },
    /** The lines between the client's name and its slot table once it is answered. */
    send(...argv: string[]): string {
      page.press({ type: 'act', action: { type: 'command', id: 'c1', argv }, isTyped: true, lingers: true });
      for (let ticks = 0; ticks < 60 && !page.picture().request?.done; ticks++)
        page.play('director', { ticks: 1 });
      const lines = page
        .picture()
        .scene.clients.flatMap((client) => client.lines.slice(1, client.table.length > 0 ? -1 : undefined));
      wait(100_000);
      return lines.map(({ text }) => text).join(' ');
    },
    story(words: Catalogue = en): string {
      const { notes, keyView } = page.picture();
      return withKeyEvents(chaptersOf(notes, { preset: null }), keyView)
        .map((each) => ('summary' in each ? chapterText(each, words) : keyEventText(each, 'orders', words)))
        .map(({ title, line }) => `${title} / ${line}`)
        .join('\n');
    },
    chips: () => page.picture().scene.chips.map(({ text }) => text),
  };
}

const failing = ['EVAL', "redis.call('XADD',KEYS[1],'*','a','1'); return redis.call('nope')", '1', 'orders'];
const cut: Action = { type: 'cut', from: ['n1'], to: ['n4'], oneWay: false };

test('a script that fails after a write is not called refused', () => {
  const page = open('three-masters');
  expect(page.send(...failing)).toMatch(/^EVAL orders( …)? wrote, failed$/);
  expect(page.story()).toContain('Your script failed, but its write stays');
  expect(page.story()).not.toContain('refuse');
  expect(page.story(ko)).not.toContain('거부');
  expect(page.chips()).toContain('orders 1 entry');
});

test('a script that fails before any write has left nothing', () => {
  const page = open('three-masters');
  expect(page.send('EVAL', "return redis.call('nope')", '1', 'orders')).toMatch(/orders.* script failed$/);
  expect(page.story()).not.toContain('stays');
});

test.each(['LOCKED by another', 'ERR taken'])('a script that returns the error %s has run', (error) => {
  const script = `return redis.error_reply('${error}')`;
  expect(open('three-masters').send('EVAL', script, '1', 'orders')).toMatch(/orders.* script failed$/);
});

test('the centre names the key of a script that is sent by its SHA', () => {
  expect(open('three-masters').send('EVALSHA', 'a'.repeat(40), '1', 'orders')).toMatch(
    /^EVALSHA orders( …)? refused$/,
  );
});

test('the key goes back if a failover loses the write of a failed script', () => {
  const page = open('three-masters');
  page.send('XADD', 'orders', '*', 'item', 'book');
  page.act(cut);
  page.send(...failing);
  page.act({ type: 'kill', id: 'n1' }, 15_000_000);
  expect(page.story()).toContain('Your key "orders" went back / Its master n4 lacked');
  expect(page.story()).not.toMatch(/had acknowledged|survived|is lost/);
  expect(page.story(ko)).toContain('orders 키가 이전 상태로 돌아갔습니다');
});

test('it also goes back in a restart without a file', () => {
  const page = open('alone');
  page.send(...failing);
  page.act({ type: 'kill', id: 'n1' });
  page.act({ type: 'restart', id: 'n1' }, 1_000_000);
  expect(page.story()).toContain('Your key "orders" went back');
});

test.each([
  ['MSET', '{orders}:count', '1', 'orders', 'Ada'],
  [
    'EVAL',
    "redis.call('INCR',KEYS[1]) return redis.call('XADD',KEYS[2],'*','a','1')",
    '2',
    '{orders}:count',
    'orders',
  ],
])('the loss of a write is told for its second key, too: %s', (...argv) => {
  const page = open('alone-rdb');
  page.send(...argv);
  page.act({ type: 'kill', id: 'n1' });
  expect(page.story()).toMatch(/orders is lost/);
});

test('the second key of a saved write is not lost with a later write to the first', () => {
  const page = open('alone-rdb');
  for (const line of ['MSET count 1 orders Ada', 'SAVE', 'INCR count']) page.send(...line.split(' '));
  page.act({ type: 'kill', id: 'n1' });
  expect(page.story()).not.toMatch(/orders is lost/);
});
