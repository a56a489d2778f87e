// The editor: how soon an edit shows in the figure, and how long the page is blocked while a long run is computed.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { root } from '../../scripts/install.mjs';
import { preview, shown } from '../browser/figures/figureMaker.ts';
import { expect, test } from '../browser/fixtures.ts';
import { quantile, report } from './measuring.ts';

const EDITS = 5;
const exampleNames = readdirSync(join(root, 'src/figures/gallery/en')).flatMap(
  (file) => /^[a-z-]+(?=\.md$)/.exec(file) ?? [],
);

/** From the key to the frame after the new picture has loaded, ms. */
async function timeEdit(page: Page, key: string): Promise<number> {
  const timing = await preview(page).evaluateHandle((image) => ({
    done: new Promise<number>((resolve) => {
      let pressed = 0;
      addEventListener('keydown', ({ timeStamp }) => (pressed = timeStamp), { once: true, capture: true });
      const drawn = (): void => resolve(performance.now() - pressed);
      image.addEventListener('load', () => requestAnimationFrame(drawn), { once: true });
    }),
  }));
  await page.keyboard.press(key);
  return timing.evaluate(({ done }) => done);
}

test('an edit of each figure of the gallery', async ({ page }) => {
  const medians: number[] = [];
  for (const name of exampleNames) {
    await page.goto(`editor/?example=${name}`);
    await shown(page);
    await page.getByRole('textbox', { name: 'Transcript' }).press('ControlOrMeta+End');
    await page.keyboard.insertText('\nmark edited "x"');
    await page.keyboard.press('ArrowLeft');
    await expect(preview(page)).toHaveAttribute('alt', /\bx\b|^Sequence/);
    await shown(page);
    const times: number[] = [];
    while (times.length < EDITS) times.push(await timeEdit(page, 'x'));
    medians.push(quantile(times, 0.5));
    report(`editor-edit-${name}`, quantile(times, 0.5), 'ms');
  }
  report('editor-edit-median', quantile(medians, 0.5), 'ms');
});

test('typing while a long run is computed', async ({ page }) => {
  await page.goto('editor/');
  await shown(page);
  await page.getByRole('textbox', { name: 'Transcript' }).press('ControlOrMeta+a');
  await page.keyboard.insertText('cluster masters=100 replicas=1 rate=1000\nrun for=59m\n# ');
  const gaps = await page.evaluateHandle(() => {
    const seen = { longest: 0, last: performance.now() };
    const tick = (now: number): void => {
      Object.assign(seen, { longest: Math.max(seen.longest, now - seen.last), last: now });
      requestAnimationFrame(tick);
    };
    requestAnimationFrame(tick);
    return seen;
  });
  await page.keyboard.type('a comment that takes a while to type', { delay: 150 });
  report('editor-longest-frame-in-long-run', await gaps.evaluate(({ longest }) => longest), 'ms');
});
