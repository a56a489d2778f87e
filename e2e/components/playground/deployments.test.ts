// Four deployments on one page: chosen from one place, each with its own story and its own commands.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import {
  all,
  choose,
  chooseAction,
  click,
  find,
  get,
  node,
  openCatalogue,
  openMenuOf,
  openTab,
  press,
  textOf,
  type,
} from '../controls.ts';
import { applyText, designStage, designText, holdScorecards, play } from '../design/board.ts';
import { openPage } from '../page.ts';
import { expectCount, expectNode, expectText, expectToContain, findWith } from '../waiting.ts';
import { button, menuItem } from './steps.ts';

const untilSentence = (text: string | RegExp) => expectToContain('.sentence', text);

async function kill(id: string): Promise<void> {
  await chooseAction(id, `Kill ${id}`);
  await expectNode(id, 'data-process', 'dead');
}

test('the four are chosen from one place; only a cluster speaks of slots', async () => {
  await openPage('?deployment=cluster&seed=11');
  for (const [name, deployment, places] of [
    ['What survives a restart?', 'standalone', 1],
    ['What is a replica for?', 'replication', 2],
    ['What happens when a master dies?', 'cluster', 6],
    ['What does Sentinel do?', 'sentinel', 6],
  ] as const) {
    await openCatalogue();
    await press(name);
    await find(`.hs-stage[data-deployment="${deployment}"]`);
    await expectCount('[data-node]', places);
  }
  expect(get('.hs-stage')).toHaveAttribute('data-view', 'flow');
  expect(node('n1')).toHaveAttribute('data-slots', '');
  expect(get('.counters')).toHaveTextContent('without service');
  expect(get('.panels')).not.toHaveTextContent(/slot/i);
});

test('standalone: what it kept on its disk comes back with its restart, and nothing else', async () => {
  await openPage('?scenario=alone&speed=10');
  await kill('n1');
  await untilSentence('requests fail until it is back');
  await chooseAction('n1', /^Bring n1 back/);
  await untilSentence('n1 came back empty');
  await openTab('Settings');
  await press(/every write \(AOF\)/, 'radio');
  await openTab('Story');
  await expectToContain('#story', 'appendonly yes');
  await kill('n1');
  await chooseAction('n1', /^Bring n1 back/);
  await untilSentence(/n1 came back with \d+ keys? It loaded its append-only file/);
});

test('replication: nobody takes over by itself; one is promoted by hand, and the other follows it', async () => {
  await openPage('?scenario=replicas&speed=10');
  await kill('n1');
  await untilSentence('No replica takes over by itself');
  expect(node('n2')).toHaveAttribute('data-role', 'replica');
  await chooseAction('n2', 'Make n2 the master');
  await expectNode('n2', 'data-role', 'master');
  await untilSentence('Clients still use the address of n1');
  await chooseAction('n2', 'Point the clients at n2');
  await untilSentence('n2 is the new master');
  await waitFor(() => expect(get('.sentence')).not.toHaveTextContent('does not follow'));
  await expectNode('n3', 'aria-label', /replica of n2/);
});

test('replication: pressing only what is offered ends the errors', async () => {
  await openPage('?scenario=replicas&speed=10');
  await press('Kill n1');
  for (const name of ['Make n2 the master', 'Point the clients at n2']) {
    await expectText('.next-steps .primary', name);
    await click(get('.next-steps .primary'));
  }
  await expectNode('n3', 'aria-label', /replica of n2/);
  const nowMs = () => Number(get('.strip').getAttribute('aria-valuenow'));
  const errors = () => textOf(get('[data-figure="errors"] dd'));
  async function letTimePass(): Promise<void> {
    const goalMs = nowMs() + 5000;
    await waitFor(() => expect(nowMs()).toBeGreaterThan(goalMs));
  }
  await letTimePass();
  const counted = errors();
  expect(counted).not.toBe('0');
  await letTimePass();
  expect(errors()).toBe(counted);
});

test('sentinel: with one of two left nobody can be elected, and the page says why', async () => {
  await openPage('?scenario=too-few-sentinels&speed=10');
  await kill('n1');
  await untilSentence('takes a majority, two sentinels, and only one is watching');
});

test('cluster: a server more, it joins, and slots move to it', async () => {
  await openPage('?scenario=three-masters&seed=7&speed=5');
  await chooseAction(null, 'Start an empty server');
  await openMenuOf('n7');
  await choose('Add n7 to the cluster');
  await type('{Escape}');
  await openMenuOf(null);
  await click(await findWith('[role="menuitem"]', 'Spread the slots evenly'));
  await type('>>', get('main'));
  await expectNode('n7', 'data-slots', /./);
});

test('a world of one’s own: impossible values are refused, and what runs is what the board begins with', async () => {
  await openPage('?scenario=sentinel&autoplay=no');
  await holdScorecards();
  await designStage();
  await applyText('sentinel quorum=900');
  expect(get('.design-text [role="alert"]')).toHaveTextContent(/^Line 1: .*1 to 99/);
  await applyText('cluster masters=4 distribution=hot duplicate=250%');
  expect(get('.design-text textarea')).toHaveAttribute('aria-invalid', 'true');
  await applyText('cluster masters=4 distribution=hot duplicate=2.5%');
  await play();
  await expectCount('[data-node]', 8);
  await designStage();
  expect(await designText()).toMatch(/(?=.*distribution=hot)(?=.*duplicate=2\.5%)/s);
});

test('by keyboard alone: choose, reach a sentinel, kill it', async () => {
  await openPage('?scenario=replicas');
  await type('{Enter}', get('header > .world-door'));
  await type('{Enter}', await waitFor(() => button('What does Sentinel do?')));
  await waitFor(() => expect(all('[data-node]')).toHaveLength(6));
  await type('{Enter}', node('s1'));
  await type('{Enter}', menuItem('Kill s1'));
  await expectNode('s1', 'data-process', 'dead');
  await untilSentence('The other two are enough');
});

test('in Korean: the chooser, the sentence, the commands', async () => {
  await openPage('?scenario=sentinel&autoplay=no&lang=ko');
  await untilSentence('센티널 3대가 마스터를');
  await openCatalogue();
  await expectToContain('dialog[open]', '센티널은 무슨 일을 할까?');
});
