// All pages use one family of controls: the same corners and font, nothing as the browser draws it, and at most
// one main button in sight.
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';

interface ControlLook {
  readonly text: string;
  /** Whether it is filled with a colour far from that of the page. */
  readonly isMain: boolean;
  /** The radius of its corners, or null if it has no box. */
  readonly radius: string | null;
  readonly font: string;
}

/** Reads how the buttons, selects and links in the viewport are painted, whatever their classes. */
function controlsInSight(page: Page): Promise<ControlLook[]> {
  return page.evaluate(() => {
    const channels = (color: string) => (color.match(/[\d.]+/g) ?? []).map(Number);
    const isPainted = (color: string) => channels(color)[3] !== 0;
    const brightness = (color: string) =>
      channels(color).reduce((sum, each, i) => sum + (i < 3 ? each : 0), 0);
    const paper = brightness(getComputedStyle(document.body).backgroundColor);
    return [...document.querySelectorAll<HTMLElement>('button, select, a')]
      .filter((control) => {
        const { top, bottom, height } = control.getBoundingClientRect();
        return height > 20 && top >= 0 && bottom <= innerHeight && !control.closest('.segmented');
      })
      .map((control) => {
        const style = getComputedStyle(control);
        const isFilled = isPainted(style.backgroundColor);
        const isOutlined = style.borderTopWidth !== '0px' && isPainted(style.borderTopColor);
        return {
          text: control.innerText,
          isMain: isFilled && Math.abs(brightness(style.backgroundColor) - paper) > 200,
          radius: isOutlined ? style.borderTopLeftRadius : null,
          font: style.fontFamily,
        };
      });
  });
}

/** Lists the controls that the browser draws or that have a typed sign for an icon, and the choices that wrap. */
function strangers(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const failing = (
      selector: string,
      fails: (style: CSSStyleDeclaration, element: HTMLElement) => boolean,
    ) =>
      [...document.querySelectorAll<HTMLElement>(selector)]
        .filter((element) => element.checkVisibility() && fails(getComputedStyle(element), element))
        .map(({ outerHTML }) => outerHTML.slice(0, 160));
    const drawn = 'select, progress, input:is([type="checkbox"], [type="radio"], [type="range"])';
    return [
      ...failing(drawn, ({ appearance }) => appearance !== 'none'),
      ...failing('input[type="file"]', (_, input) => input.offsetWidth > 1),
      ...failing('textarea', ({ borderRadius }) => borderRadius !== '10px'),
      ...failing('fieldset', ({ borderLeftStyle }) => borderLeftStyle === 'groove'),
      ...failing('summary', ({ display }) => display === 'list-item'),
      ...failing('summary', (_, summary) => getComputedStyle(summary, '::after').backgroundImage === 'none'),
      ...failing('button, a', (_, { innerText }) => /[✕‹›▾↗]|•••|^[+×]$/.test(innerText)),
      ...failing('.segmented', ({ flexWrap }) => flexWrap !== 'nowrap'),
      ...failing('.segmented > *', ({ whiteSpace }) => whiteSpace !== 'nowrap'),
    ];
  });
}

/** Each page's address, and a control that is there once the page is ready. */
const pages = [
  ['', 'Kill n1'],
  ['?present', 'Kill n1'],
  ['?lesson=moved&step=task', 'Give me a hint'],
  ['editor/', 'Copy picture'],
  ['learn/', 'The 3-minute tour'],
  ['learn/failover/', 'Playground'],
  ['docs/', 'Playground'],
] as const;

for (const [address, ready] of pages) {
  test(`/${address} has at most one main button, and the site's corners and font`, async ({ page }) => {
    await page.goto(address);
    await expect(page.locator('button, a').filter({ hasText: ready }).first()).toBeVisible();
    const controls = await controlsInSight(page);
    const mainButtons = controls.filter(({ isMain }) => isMain).map(({ text }) => text);
    expect(mainButtons.slice(1), `beside ${mainButtons[0]}`).toEqual([]);
    expect(new Set(controls.flatMap(({ radius }) => radius ?? []))).toEqual(new Set(['10px']));
    expect(controls.filter(({ font }) => !/^(?:-apple-system|ui-monospace)/.test(font))).toEqual([]);
    expect(await strangers(page)).toEqual([]);
  });
}

/** Screens with fields and folds: an address, and the buttons that lead there. */
const forms = [
  ['', 'Share'],
  ['', /^Topics/],
  ['?design', 'All settings', 'Edit as text'],
  ['?lesson=majority&step=both'],
] as const;

for (const [address, ...buttons] of forms) {
  test(`/${address} ${buttons.join(', ')} has no control as the browser draws it`, async ({ page }) => {
    await page.goto(address);
    for (const name of buttons) await page.getByRole('button', { name }).first().click();
    await expect(
      page.locator(buttons.length > 0 ? 'summary:visible' : '.question input').first(),
    ).toBeVisible();
    expect(await strangers(page)).toEqual([]);
  });
}

test('the layout is tested in DejaVu Sans, the widest face that users have', async ({ page }) => {
  test.skip(process.platform !== 'linux', 'only Linux chooses its fonts with fontconfig');
  await page.goto('editor/');
  await expect(page.locator('h1')).toBeVisible();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('DOM.enable');
  await devTools.send('CSS.enable');
  const { root } = await devTools.send('DOM.getDocument');
  const { nodeId } = await devTools.send('DOM.querySelector', { nodeId: root.nodeId, selector: 'h1' });
  const { fonts } = await devTools.send('CSS.getPlatformFontsForNode', { nodeId });
  expect(
    fonts.map(({ familyName }) => familyName),
    'install fonts-dejavu-core',
  ).toEqual(['DejaVu Sans']);
});

for (const [name, address, width, height] of [
  ['a laptop', '?lesson=lost', 1440, 900],
  ['a projector', '?lesson=lost&present', 1280, 720],
  ['a phone', '?tour', 390, 844],
] as const) {
  test(`on ${name}, a lesson's title, text and button are one block`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(address);
    await expect(page.locator('[data-press]')).toBeInViewport({ ratio: 1 });
    const [title, text, button] = await Promise.all(
      ['.lesson h1', '.lesson-body > *', '[data-press]'].map((selector) =>
        page.locator(selector).evaluateAll((all) => ({
          top: Math.min(...all.map((each) => each.getBoundingClientRect().top)),
          bottom: Math.max(...all.map((each) => each.getBoundingClientRect().bottom)),
        })),
      ),
    );
    if (!title || !text || !button) throw new Error('three parts were measured');
    for (const gap of [text.top - title.bottom, button.top - text.bottom]) {
      expect(gap).toBeGreaterThanOrEqual(0);
      expect(gap).toBeLessThan(24);
    }
  });
}
