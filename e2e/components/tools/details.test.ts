// The details: a sentence about what is selected, what it holds and believes, and what can be changed there by hand.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { linkToPing } from '../../browser/tools/pingLink.ts';
import { all, click, fill, find, get, node, openTab, press, textOf, texts, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { openTranscript } from '../views/steps.ts';
import { expectNode, expectToContain } from '../waiting.ts';

const panel = () => within(get('#panel'));
const heading = () => textOf(panel().getByRole('heading', { level: 2 }));
const pressInPanel = (name: string) => press(name, 'button', get('#panel'));
const section = (name: string) => `[data-fold="inspect ${name}"]`;
const row = (name: string) => get(`[data-table-node="${name}"]`);
const chooseRow = (name: string) => click(within(row(name)).getByRole('button'));

async function openDetails(address: string): Promise<void> {
  await openPage(address);
  await openTab('Details');
  await find('[data-table-node]');
}

/** Opens a folded part. */
async function unfold(name: string): Promise<void> {
  await pressInPanel(name);
  expect(panel().getAllByRole('button', { name })[0]).toHaveAttribute('aria-expanded', 'true');
}

async function enter(field: HTMLElement, text: string): Promise<void> {
  await fill(field, text);
  await type('{Enter}');
}

test('all nodes stand in a table; one that is chosen has a sentence, its parts, and a way back', async () => {
  await openDetails('?scenario=three-masters&seed=7&autoplay=no&t=5s');
  for (const [name, role, facts] of [
    ['n1', 'master', ['127.0.0.1:7000', '0–5460']],
    ['n5', 'replica', ['127.0.0.1:7004']],
  ] as const) {
    expect(node(name)).toHaveAttribute('data-role', role);
    expect(row(name)).toHaveAttribute('data-role', role);
    for (const fact of facts) expect(row(name)).toHaveTextContent(fact);
  }
  expect(all('[data-table-node]')).toHaveLength(6);
  await chooseRow('n2');
  expect(heading()).toBe('n2 serves slots 5461–10922');
  await unfold('Keys');
  await expectToContain(`${section('keys')} tbody tr`, 'string');
  await unfold('CLUSTER NODES');
  await expectToContain(section('nodes'), '127.0.0.1:7001@17001 myself,master');
  await unfold('Replication stream');
  await expectToContain(section('stream'), 'n5, online');
  await unfold('Connections');
  await press(/^n5/, 'button', get(section('links')));
  expect(heading()).toBe('The link between n2 and n5 is not cut');
  await type('{Escape}');
  expect(heading()).toBe('n2 serves slots 5461–10922');
  await expectToContain(section('nodes'), 'myself,master'); // which parts are open is remembered
  await pressInPanel('All nodes');
  expect(row('n1')).toBeVisible();
});

test('configuration is edited as it runs: what Redis would refuse is said in its words, what it takes is obeyed', async () => {
  await openDetails('?scenario=three-masters&seed=7');
  await chooseRow('n2');
  await unfold('Configuration');
  const setting = await find('[data-setting="cluster-node-timeout"]');
  const timeout = () => screen.getByLabelText(/cluster-node-timeout/);
  await enter(timeout(), 'soon');
  expect(textOf(await within(setting).findByRole('alert'))).toBe(
    "(error) ERR CONFIG SET failed (possibly related to argument 'cluster-node-timeout') - argument couldn't be parsed into an integer",
  );
  await enter(timeout(), '900');
  await expectToContain('[data-setting="cluster-node-timeout"]', 'redis.conf says');
  expect(all('[data-setting="cluster-node-timeout"] [role="alert"]')).toEqual([]);
  expect(timeout()).toHaveValue('900');
});

test('in a partition the scene is seen through the eyes of the one that is cut off, and back', async () => {
  await openDetails('?scenario=partition&seed=7&autoplay=no&t=15s');
  await expectNode('n4', 'data-role', 'master');
  await unfold('Who suspects whom');
  await expectToContain('[data-topic="slots"]', 'n1 — n1');
  expect(node('n4')).toHaveAttribute('data-disputed', 'true');
  await chooseRow('n1');
  await pressInPanel('See as n1');
  expect(get('.eyes')).toHaveTextContent('As n1 sees it');
  expect(node('n1')).toHaveAttribute('data-slots', '0-5460');
  expect(node('n4')).toHaveAttribute('data-role', 'replica');
  expect(all('.hs-wall')).toEqual([]); // no node sees a cut
  await type('{Escape}');
  expect(all('.eyes')).toEqual([]);
  expect(node('n4')).toHaveAttribute('data-role', 'master');
});

test('a message has a sentence; its fields are folded, and so is what can be done to it', async () => {
  const { address, from, to } = await linkToPing();
  await openPage(address);
  await waitFor(() => expect(heading()).toBe(`${from} asks ${to} whether it is there`));
  await unfold('What the packet says');
  expect(get('#panel')).toHaveTextContent('currentEpoch');
  await unfold('Change it by hand');
  await enter(panel().getByLabelText('Delay, ms'), 'soon');
  expect(textOf(panel().getByRole('alert'))).toBe('From 0.001 to 600000 ms.');
  await enter(panel().getByLabelText('Delay, ms'), '250');
  await expectToContain('#panel', 'arrives in 250 ms');
  await pressInPanel('Drop it');
  await expectToContain('#panel', 'or was changed');
});

test('a client and a stretch of the ring are looked into as well', async () => {
  await openDetails('?scenario=three-masters&seed=7&autoplay=no&t=5s');
  await pressInPanel('w1');
  expect(heading()).toMatch(/^w1 has made [\d,]+ requests/);
  expect(get('#panel')).toHaveTextContent('5461–10922'); // its slot table
  await pressInPanel('See as w1');
  expect(get('.eyes')).toHaveTextContent('As w1 sees it');
  await click(get('.eyes button'));
  expect(all('.eyes')).toEqual([]);
});

test('a server shows only what it was sent or has answered, in letters, and its keys with their sizes', async () => {
  const said = '#panel [role="log"]';
  await openPage();
  await openTranscript([
    'cluster rate=0 seed=7',
    `at 0.1s node n1 SET {b}이름 ${'김철수'.repeat(100)}`,
    'at 0.2s client c1 GET {b}이름',
    'at 0.3s node n2 PING',
    'run until=0.4s',
  ]);
  await openTab('Details');
  await expectToContain(said, 'PONG');
  expect(get(said)).toHaveTextContent(/c1> GET \{b\}이름answered by n1"김철수김철수/);
  await chooseRow('n1');
  expect(texts(`${said} [data-line="sent"]`)).toEqual([
    expect.stringMatching(/n1> SET/),
    expect.stringMatching(/c1> GET/),
  ]);
  await unfold('Keys');
  await expectToContain(`${section('keys')} .details-value`, /^900 B.*김철수/);
});
