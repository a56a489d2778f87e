// The Shards view on the page: keys on their servers, pins while one types, and where it is the default.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { resizeWindow } from '../browser.ts';
import { FRAME_MS, pass } from '../clock.ts';
import { all, choose, fill, find, get, node, press, textOf, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { linkInShare, select } from './steps.ts';

const untilValues = (selector: string, attribute: string, values: readonly string[]) =>
  waitFor(() =>
    expect(new Set(all(selector).map((each) => each.getAttribute(attribute)))).toEqual(new Set(values)),
  );
const untilPins = (...slots: string[]) => untilValues('.hs-pin', 'data-slot', slots);
const untilHolders = (...nodes: string[]) => untilValues('[data-key="name"]', 'data-on', nodes);

const expectView = (view: string) => expect(get('.hs-stage')).toHaveAttribute('data-view', view);

test('a typed key is pinned, stored, moved with its slot, kept after a kill, and gone after rewinding', async () => {
  await openPage('?view=shards&speed=5');
  const field = await screen.findByRole('combobox', { name: 'Try a key or a command' });
  await fill(field, 'foo');
  await untilPins('12182');
  await fill(field, 'MSET a 1 name');
  await untilPins('15495', '5798');
  await fill(field, 'SET name Ada');
  await type('{Enter}');
  await untilHolders('n2', 'n5');
  expect(all('.boundary')).toHaveLength(2);
  await type('{PageUp}{PageUp}{Enter}', get('.boundary'));
  await untilHolders('n1', 'n4');
  await type('{Enter}', node('n1'));
  await choose(/^Kill n1/);
  await untilHolders('n4');
  await press('Pause');
  await type('0', screen.getByRole('slider', { name: 'Timeline' }));
  await untilHolders();
  expect(node('n1')).toHaveAttribute('data-slots', '0-5460');
});

test('a link opens the view that was shown, and released figures keep the ring', async () => {
  resizeWindow({ width: 1000, height: 700 });
  for (const view of ['shards', 'ring']) {
    await openPage('?scenario=zones&autoplay=no');
    expectView('shards');
    await select(screen.getByRole('combobox', { name: 'View' }), view);
    await press('Share');
    await openPage(await linkInShare());
    expectView(view);
  }
  for (const [scenario, view] of Object.entries({ zones: 'ring', 'hash-tags': 'shards' })) {
    await openPage(`embed.html?scenario=${scenario}&autoplay=no`);
    expectView(view);
  }
});

test('while keys are evicted, the picture and the counters count the same', async () => {
  await openPage('?scenario=too-big&t=10s');
  const counter = await find('[data-figure="evicted"] dd');
  const counts = new Set<string>();
  for (let frame = 0; frame < 60; frame++) {
    await pass(FRAME_MS);
    const [, drawn] = /([\d,]+) (?:keys )?evicted/.exec(all('.hs-stage text').map(textOf).join(' ')) ?? [];
    expect(drawn).toBe(textOf(counter));
    counts.add(textOf(counter));
  }
  expect(counts.size).toBeGreaterThan(2);
});
