// The forms in Details for cuts, links, chaos and the workload.
import { screen, waitFor, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { all, click, fill, find, get, type, user } from '../controls.ts';
import { openPage } from '../page.ts';
import { openForm, select } from '../views/steps.ts';

const panel = () => within(get('#panel'));
const button = (name: string) => panel().findByRole('button', { name });

/** A browser turns Enter on a summary into a click. The simulated keyboard does not, so network.spec.ts presses it. */
async function unfold(name: string): Promise<void> {
  const title = await button(name);
  expect(title.matches('details > summary:not([tabindex])')).toBe(true);
  await click(title);
}

test('all of it goes by keyboard: by name, one way, a slow link, chaos', async () => {
  await openPage('?scenario=three-masters&seed=7&autoplay=no');
  await type('{Enter}', screen.getByRole('tab', { name: 'Details' }));
  await unfold('Cut the network');
  await type(' ', await panel().findByRole('checkbox', { name: 'Cut off: n2' }));
  await select(panel().getByLabelText(/What gets lost/), 'Only what they send');
  expect(get('#panel')).toHaveTextContent('cut n2 -> *');
  await unfold('Slow or lossy links');
  await fill(panel().getByLabelText(/Loss, %/), '101');
  expect(get('#panel')).toHaveTextContent('0 to 100');
  expect(await button('Set this link')).toHaveAttribute('aria-disabled', 'true');
  await fill(panel().getByLabelText(/Loss, %/), '25');
  expect(get('#panel')).toHaveTextContent('loss=25%');
  await unfold('Chaos');
  for (const name of ['kill', 'restart', 'cut', 'heal', 'worsen links', 'order failovers']) {
    const deed = panel().getByRole<HTMLInputElement>('checkbox', { name });
    if (deed.checked) await click(deed);
  }
  expect(get('#panel')).toHaveTextContent('chaos rate=6 may=freeze,thaw');
});

test('the workload form shows the workload of this instant, so that a change keeps the rest', async () => {
  await openPage('?autoplay=no');
  await find('.chapter');
  await user().paste('standalone rate=10 keys=100\nat 1s workload keys=7\nrun until=2s');
  await waitFor(() => expect(all('[data-node]')).toHaveLength(1));
  await openForm('Workload');
  await type('{End}', screen.getByRole('slider', { name: 'Timeline' }));
  await waitFor(() => expect(panel().getByLabelText('Keys')).toHaveDisplayValue('7'));
  expect(panel().getByLabelText(/Requests a second/)).toHaveDisplayValue('10');
});
