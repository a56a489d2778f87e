// A calm page: whatever the window's size, the ring stands whole and still through a failover, and little else asks for attention.
import type { Page } from '@playwright/test';
import { expect, firstFrame, nightlyUnless, node, openDrawer, openPage, test } from '../fixtures.ts';

interface MotionRecord {
  frames: number;
  /** Width of the ring, px. */
  least: number;
  most: number;
  /** What was wrong, each thing once. */
  faults: string[];
}
type RecordingWindow = Window & { seen?: MotionRecord };

/** Looks at every frame that the page paints, from the first one with a ring. */
function watch(): void {
  const seen: MotionRecord = { frames: 0, least: Infinity, most: 0, faults: [] };
  (window as RecordingWindow).seen = seen;
  const fault = (text: string) => {
    if (!seen.faults.includes(text)) seen.faults.push(text);
  };
  const hit = (x: number, y: number) => document.elementFromPoint(x, y);
  const tagOf = (element: Element) => element.outerHTML.slice(0, 90);
  const lookAtRing = (ring: DOMRect) => {
    const { left, top, width, bottom, right } = ring;
    const x = left + width / 2;
    const y = top + width / 2;
    const r = width / 2 - 1;
    if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight)
      return fault('the ring is cut off');
    for (let turn = 0; turn < 12; turn++) {
      const angle = (turn * Math.PI) / 6;
      const over = hit(x + r * Math.cos(angle), y + r * Math.sin(angle));
      if (over && !over.closest('.stage-frame')) fault(`over the ring: ${tagOf(over)}`);
    }
  };
  const lookAtNode = (body: Element) => {
    const { left, top, width, height } = body.getBoundingClientRect();
    if (!hit(left + width / 2, top + height / 2)?.closest('.stage-frame')) fault(`hidden: ${tagOf(body)}`);
  };
  const lookAtSentence = (sentence: Element) => {
    if (sentence.scrollHeight > sentence.clientHeight + 1) fault(`too long: ${sentence.textContent}`);
    const text = new Range();
    text.selectNodeContents(sentence);
    for (const { left, top, width, height } of text.getClientRects()) {
      const over = hit(left + width / 2, top + height / 2);
      if (over && !over.closest('.sentence')) fault(`over the sentence: ${tagOf(over)}`);
    }
  };
  const look = () => {
    requestAnimationFrame(look);
    const ring = document.querySelector('.stage .hs-layer-segments')?.getBoundingClientRect();
    const sentence = document.querySelector('.sentence');
    if (!ring || ring.width === 0 || !sentence) return;
    seen.frames++;
    seen.least = Math.min(seen.least, ring.width);
    seen.most = Math.max(seen.most, ring.width);
    lookAtRing(ring);
    document.querySelectorAll('.stage .hs-body').forEach(lookAtNode);
    lookAtSentence(sentence);
  };
  requestAnimationFrame(look);
}

/** Kills n1 by the main button, and sees it replaced. */
async function failOver(page: Page, address: string): Promise<MotionRecord> {
  await page.addInitScript(watch);
  await page.goto(`${address}?scenario=three-masters&seed=7&speed=10`);
  await firstFrame(page);
  await page.locator('.hs-layer-segments').evaluate((ring) => ring.scrollIntoView({ block: 'center' })); // a small window scrolls
  await page.evaluate(() => (window as RecordingWindow).seen?.faults.splice(0)); // from then on it stays whole
  const kill = page.getByRole('button', { name: 'Kill n1' });
  if (await page.evaluate(() => document.documentElement.scrollHeight > innerHeight)) {
    await kill.dispatchEvent('click'); // a click by hand would scroll the ring away
  } else {
    await expect(kill).toBeInViewport({ ratio: 1 });
    await kill.click();
  }
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  await expect(page.locator('.headline')).toContainText('n4');
  const seen = await page.evaluate(() => (window as RecordingWindow).seen);
  if (!seen) throw new Error('nothing was watched');
  return seen;
}

const windows = [
  [1440, 900],
  [820, 1180],
  [844, 390],
  [390, 844],
  [360, 225],
] as const;
const iframeSizes = [
  [320, 480],
  [688, 640],
] as const;
const places = [
  ...windows.map((size) => ({ address: '', size, kind: 'window' })),
  ...iframeSizes.map((size) => ({ address: 'embed.html', size, kind: 'frame' })),
];

for (const { address, size, kind } of places) {
  const [width, height] = size;
  test(`in a ${kind} of ${width} x ${height} the ring is whole and still from the first frame to the promotion${nightlyUnless([1440, 390, 320].includes(width))}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const { frames: count, least, most, faults } = await failOver(page, address);
    expect(faults).toEqual([]);
    expect(count).toBeGreaterThan(10);
    expect((most - least) / most, `${least} to ${most} px`).toBeLessThan(0.02);
  });
}

test('the first screen has at most 12 things to press outside the scene, its bar and its views, and 20 with those around the diagram', async ({
  page,
}) => {
  await openPage(page, '?scenario=three-masters&seed=7');
  await expect(page.locator('#story')).toBeVisible(); // the last part to come
  for (const [outside, most] of [
    ['.main, .view-switch', 12],
    ['.stage, .gestures', 20],
  ] as const) {
    const names = await page.evaluate(
      (left) =>
        [
          ...document.querySelectorAll<HTMLElement>(
            'a, button, select, input, textarea, summary, [tabindex="0"]',
          ),
        ]
          .filter(
            (element) => !element.closest(left) && element.checkVisibility({ visibilityProperty: true }),
          )
          .filter((element) => element.getBoundingClientRect().bottom > 0)
          .map((element) => element.ariaLabel ?? element.textContent),
      outside,
    );
    expect(names.length, names.join(' | ')).toBeLessThanOrEqual(most);
  }
});

test('the side panel leaves the ring alone', async ({ page }) => {
  await openPage(page, '?scenario=three-masters&seed=7&autoplay=no');
  await test.step('a tool stands in the place of the story, and the ring keeps its size', async () => {
    const ring = page.locator('.hs-layer-segments');
    const before = await ring.boundingBox();
    await page.getByRole('button', { name: 'Tools' }).click();
    await page.getByRole('menuitem', { name: /^Writes/ }).click();
    await expect(page.getByRole('region', { name: 'Writes' })).toBeVisible();
    await expect(page.getByRole('tab')).toHaveCount(0);
    expect(await ring.boundingBox()).toEqual(before);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('tab', { name: 'Story' })).toHaveAttribute('aria-selected', 'true');
  });
  await test.step('the panel is made wider by keyboard, and stays so', async () => {
    const width = async () => (await page.locator('.panels').boundingBox())?.width ?? 0;
    const before = await width();
    await page.getByRole('separator').press('ArrowLeft');
    expect(await width()).toBeGreaterThan(before);
    const wider = await width();
    await page.reload();
    await firstFrame(page);
    expect(await width()).toBe(wider);
  });
});

for (const [width, height] of [
  [820, 1180],
  [844, 390],
  [390, 844],
] as const) {
  test(`at ${width} x ${height} the next act stands in sight; who has scrolled back is left alone${nightlyUnless(width === 390)}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openPage(page, '?scenario=partition&seed=7&speed=10');
    const heal = page.getByRole('button', { name: 'Heal the network' });
    await expect(heal).toBeInViewport({ ratio: 1 });
    await openDrawer(page);
    await expect(page.locator('.chapter-title').first()).not.toBeInViewport();
    await page.locator('.chapter-title').first().scrollIntoViewIfNeeded();
    await heal.dispatchEvent('click'); // a click by hand would scroll there
    await expect(page.locator('.chapter', { hasText: 'n1 learns that it was replaced' })).toBeAttached();
    await expect(page.locator('.chapter-title').first()).toBeInViewport();
  });
}

test('the story follows from the first chapter on, also where its opening has just gone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await openPage(page, '?scenario=three-masters&seed=7&speed=5');
  await openDrawer(page);
  await expect(page.locator('.chapter').first()).toContainText('A cluster at work');
  await page.getByRole('button', { name: 'Kill n1' }).first().click();
  await expect(page.getByRole('button', { name: 'Bring n1 back' })).toBeInViewport({ ratio: 1 });
});
