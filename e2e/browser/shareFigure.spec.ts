// A writer makes a figure of her own run in Share, and puts it into a page that has no styles.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, node, openPage, seriousViolations, test } from './fixtures';

const LOSSY = `cluster masters=3 replicas=1 rate=100 reads=50% cluster-node-timeout=2000 seed=7
run until=2s
cut n1 -> n4
run until=3s
kill n1
run until=10s`;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const unfold = (page: Page, part: string) => page.locator('summary', { hasText: part }).click();
const preview = (page: Page) => page.getByRole('region', { name: 'Preview' }).getByRole('img');
const clipboard = (page: Page) => page.evaluate(() => navigator.clipboard.readText());

async function saved(page: Page, name: string) {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 50_000 }),
    button(page, name).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

/** Does it, pauses at the end, and opens Share. Returns what the page says there. */
async function shareOwnRun(page: Page): Promise<{ headline: string; line: string }> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPage(page, '?scenario=alone&autoplay=no');
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'own.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, LOSSY);
  await expect(node(page, 'n6')).toBeVisible();
  await button(page, 'Pause').click();
  await page.getByRole('slider', { name: 'Timeline' }).press('End');
  await expect(page.locator('.sentence')).toContainText('writes were lost');
  const [headline = '', line = ''] = await page.locator('.sentence p').allTextContents();
  await button(page, 'Share').click();
  return { headline, line };
}

/** How many values of the GIF's last frame differ clearly from the outcome of the moving SVG. */
function differences(page: Page, bytes: Buffer, svg: string): Promise<number> {
  const outcome = svg.replace(/<style>.*<\/style>/s, '');
  return page.evaluate(
    async ([gif, still]) => {
      const decoder = new ImageDecoder({
        data: Uint8Array.from(atob(gif), (byte) => byte.charCodeAt(0)),
        type: 'image/gif',
      });
      await Promise.all([decoder.tracks.ready, decoder.completed]);
      const { image: last } = await decoder.decode({
        frameIndex: (decoder.tracks.selectedTrack?.frameCount ?? 0) - 1,
      });
      const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(still)}` });
      await image.decode();
      const [one = [], other = []] = [last, image].map((source) => {
        const pen = new OffscreenCanvas(image.width, image.height).getContext('2d');
        pen?.drawImage(source, 0, 0);
        return [...(pen?.getImageData(0, 0, image.width, image.height).data ?? [])];
      });
      return one.filter((value, i) => Math.abs(value - (other[i] ?? 0)) > 64).length;
    },
    [bytes.toString('base64'), outcome] as const,
  );
}

test('Share shows the figure first, and saves it with headline, result and time', async ({ page }) => {
  const { headline, line } = await shareOwnRun(page);
  await expect(preview(page)).toHaveAttribute('alt', /n1 is dead\. .*writes were lost\.$/);
  await expect(page.getByText('only works on this computer')).toBeVisible();
  await unfold(page, 'Picture');
  const still = (await saved(page, 'Save as SVG')).bytes.toString();
  for (const text of [headline, line, '00:10.000']) expect(still).toContain(`>${text}</text>`);
  expect(still).toMatch(/<rect [^>]*fill="#fbfaf7"/);
  expect(still).not.toMatch(/ class=|var\(|light-dark|<script|foreignObject/);
  const moving = await saved(page, 'Save as moving SVG');
  expect(moving.bytes.toString()).toContain('@keyframes');
  await button(page, 'Copy Markdown').click();
  await expect.poll(() => clipboard(page)).toContain(`${line}](./${moving.name})](http`);
  await button(page, 'Save as GIF').click();
  await expect(page.getByRole('progressbar', { name: 'Making the GIF' })).toBeVisible();
  await button(page, 'Cancel the GIF').click();
  await expect(page.getByRole('progressbar')).toHaveCount(0);
  const gif = (await saved(page, 'Save as GIF')).bytes;
  expect(gif.length).toBeLessThan(2_000_000);
  expect(await differences(page, gif, moving.bytes.toString())).toBeLessThan(100);

  await page.getByRole('spinbutton', { name: 'End' }).fill('1.5');
  await page.getByRole('radio', { name: 'dark' }).check();
  expect((await saved(page, 'Save as SVG')).bytes.toString()).toMatch(/00:01.500.*<rect [^>]*fill="#0f1318"/);
  expect((await saved(page, 'Save as PNG')).bytes.subarray(1, 4).toString()).toBe('PNG');
  expect(await seriousViolations(page)).toEqual([]);
});

test('its element fits a page without styles, on a phone and in print', async ({ page, host }) => {
  const { headline, line } = await shareOwnRun(page);
  await unfold(page, 'Picture');
  const picture = await saved(page, 'Save as SVG');
  await unfold(page, 'On your page');
  const field = page.getByRole('textbox', { name: 'Code of the element' });
  await expect(field).toHaveValue(/ autoplay="yes" t="1s" until="10s"/);
  await page.getByRole('radio', { name: 'do only this' }).check();
  await page.getByRole('textbox', { name: 'Allowed actions' }).fill('restart n1; kil n2');
  await expect(page.getByRole('alert')).toContainText('kil n2');
  await page.getByRole('spinbutton', { name: 'Start' }).fill('9.5');
  await expect(field).toHaveValue(/ t="9.*s" until="10s" actions="restart n1"/);

  const body = `<!doctype html><meta name="viewport" content="width=device-width">${await field.inputValue()}<p>Next</p>`;
  await page.route(`${host}${picture.name}`, (route) =>
    route.fulfill({ contentType: 'image/svg+xml', body: picture.bytes }),
  );
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${host}?src=about:blank`);
  await page.setContent(body);
  await expect(page.frameLocator('iframe').locator('.sentence').getByText(line)).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  await page.emulateMedia({ media: 'print' });
  const image = page.getByRole('img', { name: `${headline}. ${line}` });
  for (const width of [360, 1100]) {
    await page.setViewportSize({ width, height: 740 });
    const [box, next] = [await image.boundingBox(), await page.getByText('Next').boundingBox()];
    expect(box && next && box.y + box.height <= next.y && box.x + box.width <= width).toBe(true);
    // It is not squeezed into the height of the live figure.
    expect(box && box.height / box.width).toBeCloseTo(
      await image.evaluate((img: HTMLImageElement) => img.naturalHeight / img.naturalWidth),
      1,
    );
  }
});
