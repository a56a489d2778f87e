// A topic, a lesson and the tour begin without what the user has left on the stage.
import { screen, waitFor } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { chooseScenario, fill, get, openCatalogue, press } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectToContain } from '../waiting.ts';
import { send } from './steps.ts';

async function leaveKeyAndDraft(): Promise<void> {
  await openPage();
  await send('user:42');
  await waitFor(() => expect(location.href).toContain('follow=user'));
  await expectToContain('.field-answer', 'nil');
  await fill(get('.key-field input'), 'GET cart');
}

test('the tour does not follow the key of the run before', async () => {
  await leaveKeyAndDraft();
  await openCatalogue();
  await press(/3-minute tour/, 'link', await screen.findByRole('dialog'));
  await waitFor(() => expect(location.href).toContain('tour'));
  expect(location.href).not.toContain('follow=');
  expect(document.body).not.toHaveTextContent(/\(nil\)|user:42/);
});

test('a topic has neither the key, nor its answer, nor the line that was being typed', async () => {
  await leaveKeyAndDraft();
  await chooseScenario('A server that is too slow');
  await waitFor(() => expect(location.href).toContain('too-busy'));
  expect(get('.key-field input')).toHaveValue('');
  expect(document.body).not.toHaveTextContent(/\(nil\)|user:42/);
});
