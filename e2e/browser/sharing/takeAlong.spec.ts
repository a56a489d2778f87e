// A run and the result of a comparison are taken along as a picture. e2e/components/sharing/takeAlong.test.ts has the rest.
import type { Page } from '@playwright/test';
import { expect, openPage, test } from '../fixtures.ts';
import { linkIn } from './releasedData.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();

async function copiedPictureWidth(page: Page): Promise<number> {
  await button(page, 'Copy').click();
  await expect(page.getByText('The picture is on the clipboard.')).toBeVisible();
  return page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    return item ? (await createImageBitmap(await item.getType('image/png'))).width : 0;
  });
}

/** A result card goes on to measure other seeds, which is most of the work. From now on it gets only its own. */
async function skipOtherSeeds(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const Engine = Worker;
    window.Worker = class extends Engine {
      override postMessage(message: { type: string }): void {
        if (message.type !== 'compare' || !document.querySelector('.result-card')) super.postMessage(message);
      }
    };
  });
}

test('the result is copied as a picture, and what Share has copied is said in sight', async ({ page }) => {
  await skipOtherSeeds(page);
  await openPage(page, linkIn('runs/share', 'rules-9-compared'));
  await page.locator('.result-card').getByRole('button', { name: 'Share' }).click();
  expect(await copiedPictureWidth(page)).toBe(2400);
  const copy = async (name: string, done: string): Promise<string> => {
    await button(page, name).click();
    await expect(page.getByRole('status').filter({ hasText: done })).toBeInViewport({ ratio: 0.9 });
    return page.evaluate(() => navigator.clipboard.readText());
  };
  expect(await copy('Copy link', 'The link is on the clipboard.')).toContain('#d1:');
  const format = page.getByLabel('Format');
  await format.selectOption({ label: 'Settings (side A)' });
  expect(await copy('Copy', 'The lines of A')).toContain('sentinel monitor mymaster');
  await page.getByRole('dialog').getByRole('radio', { name: /^B · / }).check();
  expect(await copy('Copy', 'The lines of B')).toContain('cluster-enabled yes');
  await format.selectOption({ label: 'Transcript (side B)' });
  expect(await copy('Copy', 'The text is')).toMatch(/^cluster /m);
});

test('Share copies the picture of a single world, or saves it, and folds the hash away', async ({ page }) => {
  await openPage(page, '?scenario=three-masters&autoplay=no&t=2s');
  await button(page, 'Share').click();
  expect(await copiedPictureWidth(page)).toBe(1520);
  await expect(page.getByText(/^Hash /)).toBeHidden();
  await page.evaluate(() => void (navigator.clipboard.write = () => Promise.reject(new Error('refused'))));
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Copy').click()]);
  expect(download.suggestedFilename()).toMatch(/\.png$/);
});
