// What the controls of a phone do.
import { test } from 'vitest';
import { resizeWindow } from '../browser.ts';
import { chooseInTimeMenu, press } from '../controls.ts';
import { openPage } from '../page.ts';
import { expectNode } from '../waiting.ts';

test('Undo in the time menu takes back one action, and Redo repeats it', async () => {
  resizeWindow({ width: 390, height: 844 });
  await openPage('?scenario=alone');
  await press('Kill n1');
  await press('Bring n1 back');
  await expectNode('n1', 'data-process', 'up');
  await chooseInTimeMenu(/^Undo/);
  await expectNode('n1', 'data-process', 'dead');
  await chooseInTimeMenu(/^Redo/);
  await expectNode('n1', 'data-process', 'up');
});
