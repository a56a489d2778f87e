// What works alike in every deployment: making a replica the master, and sending the line that an answer advises.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { pass } from '../clock.ts';
import {
  choose,
  chooseAction,
  headline,
  node,
  openMenuOf,
  press,
  type,
  typeInKeyField,
} from '../controls.ts';
import { openPage, reload } from '../page.ts';
import { expectCount, expectNode, expectRole, expectToContain } from '../waiting.ts';
import { button, buttons, menuItem } from './steps.ts';

test('under Sentinel, the chosen replica becomes the master, and one Undo takes all steps back', async () => {
  await openPage('?scenario=sentinel&speed=10');
  await openMenuOf('n3');
  expect(menuItem('Make n3 the master').dataset['commands']).toMatch(
    /^n3> CONFIG SET replica-priority 1\nn1> FAILOVER TO .*\ns1> SENTINEL FAILOVER mymaster …$/,
  );
  await choose('Make n3 the master');
  await expectToContain('.sentence', 'Sentinels read it every 10 s');
  await openMenuOf('n2');
  expect(menuItem('Make n2 the master')).toHaveAttribute('aria-disabled', 'true');
  await expectToContain('.field-answer', 'CONFIG SET replica-priority 100');
  await waitFor(() => expect(headline()).toBe('n3 is the new master'));
  await expectToContain('.sentence', 'No acknowledged write was lost');
  for (const name of ['n1', 'n2']) await expectNode(name, 'aria-label', /replica of n3/);

  await reload();
  await expectRole('n3', 'master');
  expect(button('Undo').title).toContain('FAILOVER TO');
  await press('Undo');
  await expectRole('n1', 'master');
  await expectCount('.answer-lines', 0);
});

test('an Undo in the middle of a switch ends it', async () => {
  await openPage('?scenario=sentinel&speed=10');
  await openMenuOf('n3');
  await choose('Make n3 the master');
  await expectToContain('.sentence', 'replica-priority');
  await press(/^Undo/);
  await pass(3000);
  expect(node('n1')).toHaveAttribute('data-role', 'master');
  await openMenuOf('n2');
  expect(menuItem('Make n2 the master')).toHaveAttribute('aria-disabled', 'false');
});

async function rewindSwitch(): Promise<void> {
  await openPage('?scenario=sentinel&speed=10');
  await openMenuOf('n3');
  await choose('Make n3 the master');
  await expectToContain('.sentence', 'Sentinels read it every 10 s');
  await pass(500);
  await press('Pause');
  await type('{Home}', screen.getByRole('slider', { name: 'Timeline' }));
  await pass(500);
}

test('a switch that is rewound goes on when the run has caught up', async () => {
  await rewindSwitch();
  await press('Play');
  await expectToContain('.field-answer', 'CONFIG SET replica-priority 100');
  await expectRole('n3', 'master');
});

test('before a rewound switch, another replica can be chosen instead', async () => {
  await rewindSwitch();
  await openMenuOf('n2');
  await choose('Make n2 the master');
  await expectToContain('.field-answer', 'CONFIG SET replica-priority 100');
  await expectRole('n2', 'master');
});

test('an action in the middle of a rewound switch leaves no changed priority behind', async () => {
  await openPage('?scenario=sentinel&speed=10');
  await openMenuOf('n3');
  await choose('Make n3 the master');
  await expectToContain('.field-answer', 'FAILOVER');
  await press('Pause');
  for (let i = 0; i < 8; i++) await type('{ArrowLeft}', screen.getByRole('slider', { name: 'Timeline' }));
  await expectToContain('.field-answer', 'CONFIG SET replica-priority 1 ');
  await chooseAction('s3', /^Kill/);
  await expectToContain('.field-answer', 'CONFIG SET replica-priority 100');
  await expectRole('n1', 'master');
});

test('CROSSSLOT offers the same command with a hash tag', async () => {
  await openPage('?scenario=three-masters');
  await typeInKeyField('MGET user:42 user:43');
  await press('Send MGET {user}:42 {user}:43');
  await expectToContain('.field-answer', 'The hash tag user gives slot');
  expect(buttons(/^Send MGET/)).toEqual([]);
});
