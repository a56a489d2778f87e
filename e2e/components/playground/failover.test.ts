// What becomes of a master that is killed, frozen or cut off. The journey of the same name plays a whole failover.
import { waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { chooseAction, find, get, jumpTo, node, press } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectNode, expectToContain } from '../waiting.ts';

test('a killed master is first suspected, and then failed', async () => {
  await openPage('?scenario=three-masters&seed=7');
  await chooseAction('n1', 'Kill n1');
  await expectNode('n1', 'data-state', 'suspected');
  await expectNode('n1', 'data-state', 'failed');
});

test('freeze a master and thaw it: it is replaced while it sleeps, and wakes up as a replica', async () => {
  await openPage('?scenario=three-masters&seed=3&speed=10&autoplay=no&t=2s');
  await chooseAction('n2', 'Freeze n2');
  expect(node('n2')).toHaveAttribute('data-process', 'frozen');
  await jumpTo('n5 becomes master');
  expect(node('n5')).toHaveAttribute('data-role', 'master');
  await chooseAction('n2', /^Thaw n2/);
  await press('Play');
  await waitFor(() => expect(node('n2')).toHaveAttribute('data-role', 'replica'));
  expect(node('n2')).toHaveAttribute('data-process', 'up');
});

test('kill two of three masters: nobody can be elected, the cluster is down, and the page says why', async () => {
  await openPage('?scenario=three-masters&seed=7&speed=10&autoplay=no&t=2s'); // both die at the same instant
  await chooseAction('n1', /^Kill n1/);
  await chooseAction('n2', /^Kill n2/);
  await press('Play');
  await waitFor(() =>
    expect(get('.sentence')).toHaveTextContent('the votes of two masters, and only one can vote'),
  );
  await find('[data-never]');
  expect(node('n4')).toHaveAttribute('data-role', 'replica');
  expect(node('n5')).toHaveAttribute('data-role', 'replica');
});

test('cut a master off and heal the cut: the majority replaces it, and it learns of it afterwards', async () => {
  await openPage('?scenario=three-masters&seed=7&autoplay=no&t=2s');
  await chooseAction('n3', 'Cut n3 off');
  expect(get('.sentence')).toHaveTextContent('n3 is cut off');
  await jumpTo('n6 becomes master');
  expect(node('n6')).toHaveAttribute('data-role', 'master');
  expect(node('n3')).toHaveAttribute('data-role', 'master');
  expect(node('n3')).toHaveAttribute('data-claims', '10923-16383');
  await chooseAction('n3', /^Reconnect n3/);
  await press('Play'); // at the director's pace
  await waitFor(() => expect(get('.sentence')).toHaveTextContent(/^n3 is back/));
  await waitFor(() => expect(get('.sentence')).toHaveTextContent('n3 is a replica of n6 now'));
  await waitFor(() => expect(node('n3')).not.toHaveAttribute('data-claims'));
  await waitFor(() => expect(node('n3')).toHaveAttribute('data-state', 'up'));
});

test('the time without service is called a total from the second outage on', async () => {
  await openPage('?speed=10');
  await press('Kill n1');
  await expectNode('n4', 'data-role', 'master');
  await expectToContain('.sentence', 'without service');
  expect(get('[data-figure="unserved"] dt')).toHaveTextContent(/^without service$/);
  await chooseAction('n2', 'Kill n2');
  await expectToContain('.sentence', 'without service this time');
  expect(get('[data-figure="unserved"] dt')).toHaveTextContent('without service in total');
});
