// The dots of requests on the canvas, and the look of a redirect.
import { expect, jumpTo, moving, openPage, switchToFastClock, test } from '../fixtures.ts';

test.use(moving);

/** Runs in the page. Returns the servers of the streams that have a dot of their colour on the canvas, in their lane. */
function streamsWithCanvasDots(streams: Element[]): string[] {
  const canvas = document.querySelector<HTMLCanvasElement>('.hs-picture + canvas');
  const pen = canvas?.getContext('2d');
  const hasDots = (stream: Element): boolean => {
    const lane = stream.querySelector<SVGPathElement>('.hs-request-lane');
    if (!pen || !lane?.getAttribute('d')) return false;
    const { x, y, width, height } = lane.getBBox();
    if (width < 1 || height < 1) return false; // not laid out yet
    const { data } = pen.getImageData(x, y, width, height);
    const { stroke } = getComputedStyle(lane);
    return data.some((_, at) => at % 4 === 0 && `rgb(${data.subarray(at, at + 3).join(', ')})` === stroke);
  };
  return streams
    .flatMap((stream) => (hasDots(stream) && stream.getAttribute('data-stream')) || [])
    .toSorted();
}

test('dots move on the canvas, and are SVG in a printed or paused picture', async ({ page }) => {
  const onCanvas = () => page.locator('[data-stream]').evaluateAll(streamsWithCanvasDots);
  const inSvg = page.locator('.hs-requests[d^="M"]');
  await openPage(page);
  await expect.poll(onCanvas).toHaveLength(3);
  await expect(inSvg).toHaveCount(0);
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  await expect(inSvg).toHaveCount(3);
  await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
  await expect(inSvg).toHaveCount(0);
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(inSvg).toHaveCount(3);
  await expect.poll(onCanvas).toEqual([]);
});

test('the page opens on three streams; that of a dead master then leads to the new one', async ({ page }) => {
  const streams = () => page.locator('[data-stream]').evaluateAll(streamsWithCanvasDots);
  await openPage(page);
  await expect.poll(streams).toEqual(['n1', 'n2', 'n3']);
  await page.getByRole('button', { name: 'Kill n1' }).first().click();
  await jumpTo(page, 'n4 becomes master');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await switchToFastClock(page);
  await expect.poll(streams).toEqual(['n2', 'n3', 'n4']);
});

test('ASK looks different from MOVED, and a click on a redirect shows the raw reply', async ({ page }) => {
  const pill = page.locator('.hs-pill');
  await openPage(page, '?scenario=reshard&view=ring&t=3.2s&autoplay=no');
  await expect(pill).toHaveText('ASK n2');
  const line = page.locator('.hs-ray-ask .hs-shaft').first();
  const dashes = await line.evaluate((each) => getComputedStyle(each).strokeDasharray);
  expect(dashes.split(',')).toHaveLength(4); // MOVED has two
  await pill.click();
  await expect(pill).toHaveText(/^ASK 15997 ?127\.0\.0\.1:7001$/);
});
