// A setting applies when it is chosen, Undo takes it back, and the story offers to compare with the run before.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { pass } from '../clock.ts';
import { all, chooseAction, fill, get, openTab, press, type } from '../controls.ts';
import { openPage } from '../page.ts';
import { CARD, openForResult } from '../views/comparing.ts';
import { expectNode, expectTexts, expectToContain } from '../waiting.ts';
import { buttons, choiceOf, chooseSetting } from './steps.ts';

const TIMEOUT = 'Suspect a node after';
const COMPARE = 'Compare with the run before';
const undo = () => type('{Control>}z{/Control}', get('.strip'));

async function openSettings(query = '?autoplay=no&t=1s'): Promise<void> {
  await openPage(query);
  await openTab('Settings');
  await screen.findByLabelText('On disk');
}

async function expectUndoneAtOnce(): Promise<void> {
  await undo();
  await waitFor(() => expect(choiceOf(TIMEOUT, /^5\s/)).toBeChecked());
  await openTab('Story');
  expect(get('#story')).not.toHaveTextContent('cluster-node-timeout');
}

test('a click changes the running world, and one Undo takes it back', async () => {
  await openSettings();
  await chooseSetting(TIMEOUT, /^1\s/);
  expect(choiceOf(TIMEOUT, /^1\s/)).toBeChecked();
  await expectToContain('.headline', /Suspect a node after.*1\ss/);
  await pass(1500); // the row now shows what the servers report
  expect(choiceOf(TIMEOUT, /^1\s/)).toBeChecked();
  expect(choiceOf(TIMEOUT, /^1\s/)).toHaveFocus();
  await expectUndoneAtOnce();
});

test('a choice stays selected while its command is on its way, until Undo takes it back', async () => {
  await openSettings('?autoplay=no&t=1s&latency=100000');
  await chooseSetting(TIMEOUT, /^1\s/);
  await press('Pause');
  await pass(2500);
  expect(get('.sentence')).toHaveTextContent('No answer has come yet');
  expect(choiceOf(TIMEOUT, /^1\s/)).toBeChecked();
  await expectUndoneAtOnce();
});

test('the arrow keys pass values without applying them, and Enter applies the last', async () => {
  await openSettings();
  await type('{ArrowLeft}{ArrowLeft}', choiceOf(TIMEOUT, /^5\s/));
  expect(choiceOf(TIMEOUT, /^1\s/)).toBeChecked();
  expect(get('[data-setting="nodeTimeout"]')).toHaveTextContent('Press Enter to apply it.');
  await pass(1500);
  expect(get('.headline')).not.toHaveTextContent(TIMEOUT);
  await type('{Enter}');
  await expectToContain('.headline', /Suspect a node after.*1\ss/);
  await expectUndoneAtOnce();
});

test('a value that the keys have reached applies when the focus leaves, and Escape drops it', async () => {
  await openSettings('?scenario=alone-rdb&autoplay=no');
  await type('{ArrowLeft}{ArrowLeft}{Escape}', get('[data-setting="disk"] :checked'));
  expect(get('[data-setting="disk"]')).not.toHaveTextContent(/deletes|Press Enter/);
  await type('{ArrowLeft}{Tab}', choiceOf('Sync the log', /^once a second/));
  await expectToContain('.headline', 'before each reply');
});

test('a typed value applies on Enter, and not with each key', async () => {
  await openSettings();
  await fill(screen.getByLabelText(`Other value: ${TIMEOUT}`), '7500');
  await pass(500);
  expect(choiceOf(TIMEOUT, /^5\s/)).toBeChecked();
  await type('{Enter}');
  await expectToContain('.headline', /Suspect a node after.*7\.5\ss/);
  await expectUndoneAtOnce();
});

test('what a choice may cost is told before it is made', async () => {
  await openSettings();
  expect(choiceOf('Replicas needed to write', '2 (may stop writes)')).not.toBeChecked();
  expect(get('.world-settings')).not.toHaveTextContent('may lose data');
  await chooseAction('n1', /^Freeze n1/);
  await expectToContain('.world-settings', 'a change may lose data');
});

test('a change after a failover is replayed in time for it', async () => {
  await openForResult('?speed=10');
  await press('Kill n1');
  await expectNode('n4', 'data-role', 'master');
  await openTab('Settings');
  await chooseSetting(TIMEOUT, /^1\s/);
  await openTab('Story');
  await press(COMPARE);
  await expectTexts('.world-name', 'A cluster-node-timeout 5000', 'B cluster-node-timeout 1000');
  await expectToContain(CARD, /With cluster-node-timeout 1000, .*(?:fewer|shorter)/);
});

test('a change before a failover is compared once there is one', async () => {
  await openForResult('?speed=10');
  await openTab('Settings');
  await chooseSetting(TIMEOUT, /^1\s/);
  await openTab('Story');
  await expectToContain('#story', 'cluster-node-timeout');
  expect(buttons(COMPARE)).toEqual([]);
  await chooseAction('n1', 'Kill n1');
  await expectNode('n4', 'data-role', 'master');
  await press(COMPARE);
  await expectTexts('.world-name', 'A cluster-node-timeout 1000', 'B cluster-node-timeout 5000');
  await expectToContain(CARD, /With cluster-node-timeout 5000, .*(?:more|longer)/);
  await press('Back to the story');
  await press('Stop comparing');
  expect(all('.other-pane')).toEqual([]);
  expect(buttons(COMPARE)).toEqual([]);
});
