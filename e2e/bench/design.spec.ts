// The design board with nine servers: how soon the scorecard follows a change, and the frames of a drag meanwhile.
import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../browser/fixtures.ts';
import { quantile, report } from './measuring.ts';

const NINE_SERVERS = 'cluster masters=3 replicas=2 zones=3 cluster-node-timeout=3000 appendonly=yes seed=7';
/** Each move gives a design that the page has not scored yet. */
const MOVES = [
  ['n4', 'z1'],
  ['n6', 'z2'],
  ['n8', 'z3'],
  ['n5', 'z2'],
  ['n7', 'z3'],
] as const;

const piece = (page: Page, name: string): Locator => page.locator(`.piece[data-name="${name}"]`);
const zone = (page: Page, name: string): Locator => page.locator(`.zone[data-zone="${name}"]`);

test.beforeEach(async ({ page }) => {
  await page.goto('?design');
  await page.locator('summary', { hasText: 'Edit as text' }).click();
  await page.getByRole('textbox', { name: 'Edit as text' }).fill(NINE_SERVERS);
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(piece(page, 'n9')).toBeVisible();
  await expect(page.locator('.workbench')).toHaveAttribute('data-status', 'done', { timeout: 60_000 });
});

/** Follows the next drop, up to the frame with all boxes. It times the boxes from the drop, and the frames of a drag, in ms. */
const watchChange = (page: Page) =>
  page.evaluateHandle(() => {
    const seen = { first: 0, all: 0, frames: [] as number[] };
    const has = (selector: string): boolean => document.querySelector(selector) !== null;
    const done = new Promise<typeof seen>((resolve) => {
      let [droppedAt, last] = [0, 0];
      function look(now: number): void {
        seen.all = performance.now() - droppedAt;
        if (has('.score-box:not([data-tone="pending"])')) seen.first ||= seen.all;
        if (last > 0 && has('.piece-ghost')) seen.frames.push(now - last);
        last = now;
        if (has('.workbench[data-status="done"]')) resolve(seen);
        else requestAnimationFrame(look);
      }
      function onDrop(): void {
        droppedAt = performance.now(); // the fixtures shift the time stamps of clicks
        const begin = (now: number): void =>
          has('.workbench[data-status="running"]') ? look(now) : void requestAnimationFrame(begin);
        requestAnimationFrame(begin);
      }
      addEventListener('pointerup', onDrop, { once: true, capture: true });
    });
    return { done };
  });

async function change(page: Page, [name, target]: (typeof MOVES)[number]) {
  const watching = await watchChange(page);
  await piece(page, name).dragTo(zone(page, target));
  return { measured: watching.evaluate(({ done }) => done) };
}

test('the scorecard after a change', async ({ page }) => {
  const times = [];
  for (const move of MOVES) times.push(await (await change(page, move)).measured);
  report(
    'design-first-box-9-servers',
    quantile(
      times.map(({ first }) => first),
      0.5,
    ),
    'ms',
  );
  report(
    'design-all-boxes-9-servers',
    quantile(
      times.map(({ all }) => all),
      0.5,
    ),
    'ms',
  );
});

test('dragging while the boxes run', async ({ page }) => {
  const frames: number[] = [];
  for (const move of MOVES) {
    const { measured } = await change(page, move);
    const scoring = { isDone: false };
    const ended = measured.finally(() => (scoring.isDone = true));
    const { x = 0, y = 0 } = (await piece(page, 'n1').boundingBox()) ?? {};
    await page.mouse.move(x + 20, y + 20);
    await page.mouse.down();
    for (let step = 0; !scoring.isDone; step++) await page.mouse.move(x + 30 + (step % 40) * 10, y + 20);
    await page.keyboard.press('Escape');
    await page.mouse.up();
    frames.push(...(await ended).frames);
  }
  report('design-drag-9-servers', (1000 * frames.length) / frames.reduce((all, ms) => all + ms, 0), 'fps');
  report('design-drag-longest-frame', Math.max(...frames), 'ms');
});
