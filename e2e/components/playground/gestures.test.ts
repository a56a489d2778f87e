// Growing and shrinking on the stage by keyboard, and what the story says of a move.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { FRAME_MS, pass } from '../clock.ts';
import { get, node, openMenuOf, press, texts, type, user } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectNode, expectToContain } from '../waiting.ts';
import { addEmptyServer, button, menuItem } from './steps.ts';

const WORLD = '?scenario=three-masters&seed=7&speed=50';
const findBoundary = () => screen.findByRole('slider', { name: 'Boundary between n1 and n2' });
const progress = () => screen.getByRole('region', { name: 'Progress' });
const enter = async (control: () => HTMLElement) => type('{Enter}', await waitFor(control));
const showCommands = () => enter(() => button('Commands', progress()));

test('keyboard: a boundary is a slider, a new server chooses its master, and a move is stopped', async () => {
  await openPage(WORLD);
  (await findBoundary()).focus();
  for (const key of ['{PageUp}', '{Escape}', '{ArrowRight}', '{ArrowRight}']) await type(key);
  expect(await findBoundary()).toHaveAttribute('aria-valuetext', '2 slots from n2 to n1');
  await type('{Enter}');
  await expectNode('n1', 'data-slots', '0-5462');
  expect(await findBoundary()).toHaveFocus();
  expect(screen.queryByText(/Cancelled\. Nothing was sent\./)).toBeNull();
  await showCommands();
  expect(progress()).toHaveTextContent('redis-cli --cluster reshard 127.0.0.1:7001');

  await enter(() => button('Add a server'));
  await enter(() => menuItem(/^Start an empty server/));
  await enter(() => node('n7'));
  await enter(() => menuItem('More'));
  await enter(() => menuItem('Add n7 as a replica of n3'));
  await expectNode('n7', 'aria-label', /replica of n3/);
  await waitFor(() => expect(texts('.next-steps button')[1]).toBe('Remove n7 from the cluster'));
  expect(screen.getByRole('group', { name: 'Next steps' })).toHaveFocus();

  await type(' ');
  await type('{PageDown}', await findBoundary());
  await type('{Enter}');
  await enter(() => button('Stop', progress()));
  await expectToContain('.progress', 'Stopped after 0 slots');
});

test('a menu keeps its entries while the pointer is on it', async () => {
  await openPage(`${WORLD}&autoplay=no`);
  await addEmptyServer();
  await press('Add n7 to the cluster');
  await openMenuOf('n7');
  const person = user();
  await person.hover(get('.node-menu button'));
  const before = texts('.node-menu button');
  await type(' ');
  await expectToContain('.next-steps', 'Give n7 a share');
  expect(texts('.node-menu button')).toEqual(before);
  await person.unhover(get('.node-menu button'));
  await pass(FRAME_MS);
  expect(within(get('.node-menu')).getByText(/Give n7 a share/)).toBeVisible();
});

test('a failed move is a step of the story, with the error behind Commands', async () => {
  await openPage('?scenario=three-masters&seed=7&speed=1');
  await type('{Home}', await findBoundary());
  await type('{Enter}');
  expect(await within(get('#story')).findByRole('progressbar')).toBeVisible();
  await expectToContain('.progress', /^[1-9][\d,]* of /);
  await enter(() => node('n2'));
  await enter(() => menuItem(/^Kill/));
  await expectToContain('.progress', 'The target, n2, went down during the move.');
  const error = 'clusterManagerMoveSlot';
  expect(progress()).not.toHaveTextContent(error);
  await showCommands();
  expect(progress()).toHaveTextContent(error);
});
