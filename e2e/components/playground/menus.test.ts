// A thing is changed where it is drawn: the menus on the stage, Settings and the guide.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  choose,
  chooseAction,
  click,
  fill,
  find,
  get,
  openCatalogue,
  openTab,
  openTool,
  press,
  texts,
  type,
} from '../controls.ts';
import { openPage } from '../page.ts';
import { expectCount, expectNode, expectText, expectToContain, findWith } from '../waiting.ts';
import { button, buttons, chooseSetting, last, send } from './steps.ts';

const DISK = '[data-setting="disk"]';
const radioIn = (row: string, name: RegExp) => within(get(row)).getByRole('radio', { name });

test.each(['ring', 'shards', 'flow'])('clients, links and keys have their menus in %s', async (view) => {
  await openPage(`?view=${view}&autoplay=no&t=1s`);
  await type('{Enter}', await find('.hs-client-button'));
  expect(await screen.findByRole('slider', { name: 'Traffic' })).toHaveValue('100');
  await type('{Escape}');
  expect(get('.hs-client-button')).toHaveFocus();
  await type('{Enter}', get('.hs-link'));
  await choose(/^Cut it/);
  await expectCount('.hs-link[data-state="parted"]', 1);
  await send('SET name Ada');
  await click(await waitFor(() => last(buttons('key name'))));
  await choose(/^Delete it/);
  await expectToContain('#story', 'DEL name');
});

test('"+" does all the steps, and a removed server leaves the picture', async () => {
  await openPage('?speed=1');
  await press('Add a server');
  await choose(/^Add a replica of n2/);
  await expectNode('n7', 'aria-label', /replica of n2/);
  for (const name of ['Remove n7 from the cluster', 'Shut n7 down'])
    await click(await findWith('.next-steps button', name));
  await expectCount('[data-node="n7"]', 0);
});

test('the card of a terminal has its own menu, which cuts no other client', async () => {
  await openPage('?speed=1');
  await openTool('Terminal');
  await fill(await within(await find('.terminal')).findByRole('textbox'), 'SUBSCRIBE news');
  await type('{Enter}');
  await expectToContain('.terminal', '(integer) 1');
  expect(texts('.hs-client')).toEqual(['clients']);
  await send('PUBLISH news hi');
  await type('{Enter}', await screen.findByRole('button', { name: /client t1/ }));
  await expectText('.target-menu strong', 'redis-cli');
  expect(screen.queryByRole('menuitem', { name: /Cut off from all servers/ })).toBeNull();
  await choose(/^Type its commands/);
  await expectToContain('.terminal', 'SUBSCRIBE news');
});

test('the clients become an app with a cache, whose settings can be compared', async () => {
  await openPage('?view=ring&autoplay=no&t=1s');
  await type('{Enter}', await find('.hs-client-button'));
  await choose(/^Switch to a cache for a database/);
  await waitFor(() => expect(location.href).toMatch(/view=shards/));
  await expectToContain('.hs-client', 'my app');
  await type('{Enter}', button('my app'));
  await expectToContain('.target-menu', /^my app.*it asks the database/);
  await choose(/^Set timeouts and retries/);
  await screen.findByRole('heading', { name: /^Client library and app/ });
  await chooseSetting('After an error, the client', /fails at once/);
  expect(radioIn('[data-setting="clientRetry"]', /fails at once/)).toBeChecked();
  await chooseSetting('Database queries a second', /^50/);
  await openTab('Story');
  await press('Compare with the run before');
  await expectToContain('.other-pane .world-name', 'the old setting');
  expect(await find('.result-line, .result-card')).toBeVisible();
});

async function chooseNothingOnDisk(): Promise<void> {
  await openPage('?scenario=grow');
  await openTab('Settings');
  await press(/nothing/, 'radio', await find(DISK));
}

test('with nothing on disk, a later file is named, and a server comes back empty', async () => {
  await chooseNothingOnDisk();
  await press('Delete and apply');
  await waitFor(() => expect(radioIn(DISK, /nothing/)).toBeChecked());
  expect(get(DISK)).not.toHaveTextContent('old file');
  await send('SAVE');
  await expectToContain(DISK, 'n1 has an old file');
  await press('Delete old files', 'button', get(DISK));
  await waitFor(() => expect(get(DISK)).not.toHaveTextContent('old file'));
  await expectText('.headline', 'You deleted all old data files');
  await chooseAction('n1', /^Kill n1/);
  await press(/Bring n1 back/);
  await expectText('.headline', 'n1 came back empty');
});

test('the main button stays beside a tool, and Back returns to the run', async () => {
  await openPage('?speed=10');
  await openTool('Writes');
  await press('Kill n1');
  await expectText('.action-bar .primary', 'Bring n1 back');
  await openCatalogue();
  await press('What if the network splits?', 'button', await screen.findByRole('dialog'));
  await waitFor(() => expect(location.href).toMatch(/scenario=two-masters/));
  expect(screen.getByRole('tab', { name: 'Story' })).toHaveAttribute('aria-selected', 'true');
  await expectNode('n1', 'data-process', 'up');
  history.back();
  await expectNode('n1', 'data-process', 'dead');
});

test('nothing on disk asks first, and tells of its setting and not of the files', async () => {
  await chooseNothingOnDisk();
  expect(get(DISK)).toHaveTextContent('also deletes the old data files');
  expect(radioIn(DISK, /AOF/)).toBeChecked();
  await press('Cancel', 'button', get(DISK));
  expect(buttons(/./, get(DISK))).toEqual([]);
  await press(/nothing/, 'radio', get(DISK));
  await press('Delete and apply', 'button', get(DISK));
  await openTab('Story');
  await waitFor(() => expect(last(all('.chapter'))).toHaveTextContent('CONFIG SET'));
  expect(get('.panels')).not.toHaveTextContent('deleted');
});

test('the key of a replica is read from that replica', async () => {
  const chips = '.hs-target[data-target="key"]';
  await openPage('?scenario=three-masters');
  await send('SET name Ada');
  await expectCount(chips, 3);
  await click(last(all(chips)));
  await choose(/^Read name from n5/);
  await expectToContain('.field-answer', /GET name → "Ada".*n5/);
});
