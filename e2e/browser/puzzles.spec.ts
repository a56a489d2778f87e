// Puzzles by touch on a phone and by keyboard on a laptop: moves, the win, and the link that challenges a friend.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { root } from '../../scripts/install.mjs';
import { lessonNames } from '../../src/lessons/order';
import { expect, node, openPage, seriousViolations, test } from './fixtures';
import { byKeyboard, byTouch } from './student';
import type { Press } from './student';

const button = (page: Page, name: string) =>
  page.locator('#panel').getByRole('button', { name, exact: true });
const status = (page: Page) => page.locator('.puzzle > [role="status"]');

async function play(page: Page, press: Press, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await expect(button(page, name)).toHaveAttribute('aria-disabled', 'false');
    await press(button(page, name));
    await expect(page.locator('.puzzle')).toHaveAttribute('data-phase', 'asked');
  }
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 720 }, hasTouch: true });

  test('a longer solution wins, and its link challenges a friend and replays it', async ({ page }) => {
    await openPage(page, '?lesson=puzzle-stop&speed=100&seed=12');
    await expect(button(page, 'Kill n6')).toBeInViewport({ ratio: 1 });
    await play(page, byTouch, ['Kill n2', 'Kill n3']);
    await button(page, 'Undo').tap();
    await expect(node(page, 'n3')).toHaveAttribute('data-process', 'up');
    await expect(button(page, 'Kill n2')).toHaveAttribute('aria-disabled', 'true');
    await play(page, byTouch, ['Kill n1', 'Kill n4']);
    await expect(page.locator('.won')).toHaveText('Solved in 3 moves!It can be done in 2.');
    await expect(page.locator('.won')).toBeInViewport({ ratio: 1 });
    await button(page, 'Challenge a friend').tap();
    const link = await page.getByLabel('Link to your solution').inputValue();
    expect(link).toMatch(/\?lesson=puzzle-stop&moves=2-1-4$/);

    await openPage(page, `${link}&speed=100`);
    await expect(page.getByText('can you beat 3 moves?')).toBeInViewport();
    await button(page, 'Watch them').tap();
    await expect(status(page)).toHaveText('Kill n2 → Kill n1 → Kill n4That solves it in 3 moves.');
    await expect(page.locator('.won')).toHaveCount(0);
    await button(page, 'Your turn').tap();
    await expect(node(page, 'n1')).toHaveAttribute('data-process', 'up');
    await expect(page.locator('.puzzle-score')).toHaveText('0 moves Fewest possible: 2');
  });

  for (const name of lessonNames.filter((each) => each.startsWith('puzzle-')))
    test(`${name} is solved by its buttons @nightly`, async ({ page }) => {
      const text = readFileSync(join(root, `src/lessons/en/${name}.md`), 'utf8');
      const moves = /^moves \([^]*?\n\n/m.exec(text)?.[0].match(/`.+?`/g) ?? [];
      const solution = /(?<=```solution\n)[^]*(?=\n```)/.exec(text)?.[0].split('\n') ?? [];
      await openPage(page, `?lesson=${name}&speed=100&lang=ko`);
      for (const line of solution) {
        const move = page
          .locator('.puzzle-score + * button')
          .nth(moves.findIndex((one) => one === `\`${line}\``));
        await expect(move).toHaveAttribute('aria-disabled', 'false');
        await move.tap();
      }
      await expect(page.locator('.won')).toContainText('완벽합니다');
    });
});

test('by keyboard and with reduced motion, the win is announced, takes the focus and stands still', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '?lesson=puzzle-wipe&speed=100&moves=9-9');
  await expect(page.getByText('do not fit this puzzle')).toBeVisible();
  await play(page, byKeyboard, ['Kill n1', 'Bring n1 back']);
  await expect(status(page)).toHaveText('Solved in 2 moves! Perfect: no solution is shorter.');
  await expect(page.getByRole('heading', { name: 'Solved in 2 moves!' })).toBeFocused();
  await expect(page.locator('.won-badge')).toHaveCSS('animation-name', 'none');
  expect(await seriousViolations(page)).toEqual([]);
  await byKeyboard(button(page, 'All lessons'));
  await expect(page.getByRole('listitem').filter({ hasText: 'Wipe all three' })).toContainText('Done');
});

test('after five moves there is no other, and a link whose moves fail says so', async ({ page }) => {
  await openPage(page, '?lesson=puzzle-wipe&speed=100&moves=3-4');
  await button(page, 'Watch them').click();
  await expect(status(page)).toContainText('These moves do not solve it.');
  await button(page, 'Your turn').click();
  await play(page, byKeyboard, ['Kill n2', 'Bring n2 back', 'Kill n2', 'Bring n2 back', 'Kill n2']);
  await expect(status(page)).toContainText('No moves are left.');
  await expect(button(page, 'Kill n1')).toHaveAttribute('aria-disabled', 'true');
});
