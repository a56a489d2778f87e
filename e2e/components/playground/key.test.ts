// A person types a key, kills its master, and sees whether it survived.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { resizeWindow } from '../browser.ts';
import { pass } from '../clock.ts';
import { chooseAction, click, fill, find, get, headline, jumpTo, press } from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectCount, expectNode, expectText, expectToContain } from '../waiting.ts';
import { send } from './steps.ts';

const untilAnswer = (text: string | RegExp) => expectToContain('.field-answer', text);

test('a key is set while paused, is in the address, and survives its master', async () => {
  await openPage('?t=2s&autoplay=no');
  await send('owner');
  await untilAnswer('GET owner → (nil)');
  await press('Set owner to "hello"');
  await untilAnswer('SET owner hello → OK');
  await expectNode('n4', 'aria-label', /owner is "hello"/);
  await waitFor(() => expect(location.href).toMatch(/follow=owner/));
  await press('Why slot 1309?');
  await expectToContain('.key-why', 'mod 16384 = 1309');
  await press('Kill n1');
  await expectCount('[data-chip]', 1);
  await jumpTo('becomes master');
  await expectToContain('[data-fate]', 'Your key "owner" survived');
  await reload();
  await press('Stop following owner');
  await expectCount('.hs-pin', 0);
  await fill(get('.key-field input'), 'owner');
  await expectCount('.hs-pin', 1);
});

test("a tutorial's keys are free in the playground, and its address keeps that", async () => {
  await openPage('?t=2s&autoplay=no');
  await send('HSET user:1 name Ada');
  await untilAnswer('(integer) 1');
  await waitFor(() => expect(location.href).toMatch(/follow=user%3A1&key-names=background/));
  await openPage('?t=2s&autoplay=no&follow=user:1');
  await send('HSET user:1 name Ada');
  await untilAnswer('WRONGTYPE');
});

test.each([
  { width: 1366, height: 800 },
  { width: 390, height: 844 },
])('the answer stands at the field until the next action: $width px', async (size) => {
  resizeWindow(size);
  await openPage('?t=2s&autoplay=no');
  if (size.width < 560) await click(await find('.type-button'));
  for (const [line, text] of [
    ['CLUSTER FAILOVER', /^CLUSTER FAILOVER → ERR .* n1 answered/],
    ['SET name "Ada L', /not sent A quote is not closed/],
    ['SET name “Ada L”', /Use straight quotes/],
    ['sett a b', /unknown command .* Did you mean SET\?/],
    ['MSET owner 1 name 2', /→ CROSSSLOT .* same hash tag/],
  ] as const) {
    await send(line);
    await untilAnswer(text);
  }
  expect(headline()).toBe('Three masters share all keys');
  await reload();
  await untilAnswer('CROSSSLOT');
  await chooseAction('n2', /^Kill/);
  await expectText('.field-answer', '');
});

test('a lesson follows its key, and shows the write that is about to be lost', async () => {
  await openPage('?lesson=lost&step=2');
  await expectToContain('[data-chip="n1"]', /^(owner ?)?"?Grace"?$/);
  await expectToContain('[data-chip="n4"]', /Ada"?( ≠ n1)?$/);
  await pass(1000); // the address follows the page with a delay
  expect(location.href).not.toMatch(/follow=/);
});

test('a key that dies with its whole shard is told once it has a master again', async () => {
  await openPage('?t=2s&speed=10');
  await send('SET name alice');
  await untilAnswer('OK');
  await chooseAction('n2', 'Kill n2');
  await expectToContain('.sentence', 'Your key "name" survived');
  await chooseAction('n5', 'Kill n5');
  await expectToContain('.sentence', /acknowledged writes were lost/);
  await press('Bring n5 back');
  await expectToContain('.headline', 'Your write to name is lost');
  await pass(2000); // n2 stays dead
  expect(get('.sentence')).toHaveTextContent(/n2 said OK to "alice".*writes were lost/);
});
