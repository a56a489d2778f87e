// The field's list: its first row says what Enter does, and the others act, open or explain.
import { fireEvent, screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { glossaryOf } from '../../../src/i18n/glossary/glossaries.ts';
import { english } from '../../../src/i18n/index.ts';
import { resizeWindow } from '../browser.ts';
import { all, click, fill, find, get, headline, openMenuOf, texts, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectToContain } from '../waiting.ts';
import { send } from './steps.ts';

const field = () => get('.key-field input');
const rows = () => texts('.find-text');
const option = (name: RegExp) => screen.findByRole('option', { name });

async function search(line: string): Promise<void> {
  await fill(await find('.key-field input'), line);
  await find('.find-list');
}

test('Enter on a phrase does what the first row says, and an action keeps its warning', async () => {
  await openPage();
  await search('n4 takeover');
  expect(texts('.find-label')[0]).toMatch(/without a vote \(may lose data\) n4> CLUSTER FAILOVER TAKEOVER/);
  await search('kill n1');
  expect(rows()[0]).toBe('Kill n1');
  await type('{Enter}');
  await waitFor(() => expect(headline()).toContain('n1'));
  expect(field()).toHaveValue('');
});

test('a phrase that finds nothing is a key', async () => {
  await openPage();
  await send('zzz qqq');
  await expectToContain('.field-answer', 'GET "zzz qqq"');
});

test('a word is a key, and its meaning is explained in place', async () => {
  await openPage();
  await search('slave');
  expect(rows().slice(0, 2)).toEqual(['Read the key slave', 'replica (slave)']);
  await type('{ArrowDown}');
  await type('{Enter}');
  const active = get('.find-list [aria-selected="true"]');
  expect(field()).toHaveAttribute('aria-activedescendant', active.id);
  expect(active).toHaveTextContent(glossaryOf(english).replica.meaning);
  await type('{Escape}');
  expect(field()).toHaveAttribute('aria-expanded', 'false');
  await type('{Enter}');
  await expectToContain('.field-answer', 'GET slave');
  await type('{ArrowUp}');
  expect(field()).toHaveValue('slave');
});

test('a setting opens with the focus, and Korean is understood on an English page', async () => {
  await openPage();
  await search('메모리 제한');
  expect(rows()[0]).toBe('Memory');
  expect(fireEvent.keyDown(field(), { key: 'Enter', isComposing: true })).toBe(false);
  await type('{Enter}');
  await waitFor(() => expect(get('[data-setting="memory"] input:checked')).toHaveFocus());
});

test('a tool, a topic and a lesson open, and a lesson has no list', async () => {
  await openPage();
  await search('terminal');
  await click(await option(/^Terminal/));
  await find('.terminal');
  await search('what does sentinel do');
  await type('{Enter}');
  await find('[data-node="s1"]');
  await search('gossip');
  await click(await option(/lesson$/));
  await waitFor(() => expect(location.search).toContain('lesson=gossip'));
  await waitFor(() => expect(all('.key-field [role="combobox"]')).toEqual([]));
});

test.for([
  ['?scenario=sentinel', 'n2', 'SET a 1', 'READONLY'],
  ['?scenario=sentinel', 's2', 'ROLE', 'sentinel'],
  ['', 'n4', 'SET a 1', 'MOVED'],
] as const)('on a phone at "%s", %s alone answers %s with %s', async ([query, server, line, reply]) => {
  resizeWindow({ width: 390, height: 844 });
  await openPage(query);
  await openMenuOf(server);
  await click(await find('.type-button'));
  await search(line);
  expect(rows().slice(0, 2)).toEqual([`Send ${line}`, `Send to ${server} alone`]);
  await click(await option(/alone/));
  await expectToContain('.answer-reply', reply);
});

test('on a phone, an explained term leads on, and the field closes for the scenario', async () => {
  resizeWindow({ width: 390, height: 844 });
  await openPage();
  await click(await find('.type-button'));
  await search("READONLY You can't write against a read only replica.");
  expect(rows()[0]).toBe('READONLY');
  await type('{Enter}');
  await click(await option(/fixed address/));
  await waitFor(() => expect(location.search).toContain('fixed-address'));
  expect(get('.page')).toHaveAttribute('data-field-open', 'false');
});

test('a long list offers the terminal', async () => {
  await openPage();
  await send(`RPUSH orders:1 ${Array.from({ length: 30 }, (_, at) => at).join(' ')}`);
  await send('LRANGE orders:1 0 -1');
  await click(await screen.findByRole('button', { name: 'Open terminal' }));
  await expectToContain('.terminal', '30) "29"');
});

test.for(['game', 'levels', '게임'])('"%s" finds the levels of the shop', async (word) => {
  await openPage(word === '게임' ? '?lang=ko' : '');
  await search(word);
  await option(/Keep the shop open|가게 문을 계속 열어 두기/);
});
