// A writer makes her own figure in the editor, and takes it away in every form.
import type { Page } from '@playwright/test';
import { button, codeOf, compare, preview, saved, shown } from './figureMaker.ts';
import { expect, node, seriousViolations, test } from '../fixtures.ts';

const FAILOVER = `cluster cluster-node-timeout=1s
server red slots=0-5460
server green slots=5461-10922
server blue slots=10923-16383
server pink master=red
run for=1s
kill red
mark dead "red is <b>gone</b> & {{quiet}}"
run until=promoted
mark over "pink takes over"`;

const field = (page: Page) => page.getByRole('textbox', { name: /^(?:Transcript|실행 기록)$/ });
const problems = (page: Page) => page.locator('.problems');

async function open(page: Page, address = ''): Promise<void> {
  await page.goto(`editor/${address}`);
  await expect(preview(page)).toBeVisible();
}

async function write(page: Page, text: string): Promise<void> {
  await field(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

async function paste(page: Page, text: string): Promise<void> {
  await field(page).press('ControlOrMeta+a');
  await field(page).evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

const drop = (page: Page, { name, bytes }: Awaited<ReturnType<typeof saved>>) =>
  page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, text: bytes.toString() },
  );

test('a pasted text is tidied, two tabs keep both texts, and a saved file opens again', async ({
  page,
  context,
}) => {
  await open(page, '?example=failover');
  await paste(page, 'Cluster slaves=0\nMark a “First one”');
  await expect(preview(page)).toHaveAttribute('alt', /^First one/);
  await expect(page.getByText('The text was tidied')).toBeVisible();
  const file = await saved(page, 'Save draft');

  const other = await context.newPage();
  await other.goto(page.url());
  await expect(preview(other)).toBeVisible();
  await field(other).press('ControlOrMeta+End');
  await other.keyboard.insertText('\nmark b "Other tab"');
  await expect(preview(other)).toHaveAttribute('alt', /^Other tab/);
  await other.close();

  await page.reload();
  await expect(preview(page)).toHaveAttribute('alt', /^First one/);
  await paste(page, 'cluster replicas=0\nmark a "Second"');
  await drop(page, await saved(page, 'SVG'));
  await expect(page.getByRole('alert')).toContainText('second.svg cannot be opened. It is a picture');
  await button(page, 'Examples').click();
  await expect(page.locator('.drafts button')).toHaveText([
    'New draft',
    'Open a file …',
    'Other tab',
    'Second',
    'First one',
  ]);
  await page.keyboard.press('Escape');
  await drop(page, file);
  await expect(preview(page)).toHaveAttribute('alt', /^First one/);
});

test('links are copied during the click, and the playground opens a link and a file', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, '?example=failover');
  await page.evaluate(() => {
    // As in Safari.
    for (const name of ['write', 'writeText'] as const) {
      const real = navigator.clipboard[name].bind(navigator.clipboard);
      navigator.clipboard[name] = (data: unknown) =>
        Reflect.get(window, 'event')?.type === 'click'
          ? real(data as never)
          : Promise.reject(new Error('too late'));
    }
  });
  await write(page, 'replication\nserver blue');
  await page.getByRole('radio', { name: 'Shards' }).check();
  const file = await saved(page, 'Save draft');
  await write(page, FAILOVER);
  await page.getByRole('radio', { name: 'Flow' }).check();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await button(page, 'Copy link to this draft').click();
  await expect.poll(copied).toMatch(/editor\/.*#f1:/);
  await button(page, 'Link').click();
  await expect.poll(copied).toContain('embed.htm?');

  await page.goto(`?view=flow&t=over&autoplay=no${new URL(await copied()).hash}`);
  await expect(node(page, 'pink')).toHaveAttribute('data-role', 'master');
  await drop(page, file);
  await expect(node(page, 'pink')).toHaveCount(0);
  await expect(page).toHaveURL(/view=shards/);
});

test('completion works by keyboard, Tab leaves the text, and Korean is composed in place', async ({
  page,
}) => {
  await open(page, '?example=failover');
  await write(page, 'replication\n');
  await expect(preview(page)).toHaveAttribute('alt', /^One master/);
  await page.keyboard.type('ki');
  await expect(page.getByRole('option', { name: /^kill/ })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('option', { name: 'n2' })).toBeVisible();
  await page.keyboard.type('n1\nmark a "old');
  for (const _ of 'old') await page.keyboard.press('Shift+ArrowLeft');
  const input = await page.context().newCDPSession(page);
  for (const steps of ['ㅈ 자 장', 'ㅇ 애']) {
    for (const text of steps.split(' ')) {
      await input.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
      await expect(field(page)).toContainText(text);
      await shown(page); // the line is underlined meanwhile, since its quote is still open
    }
    await input.send('Input.insertText', { text: steps.slice(-1) });
  }
  await page.keyboard.type('"');
  await expect(preview(page)).toHaveAttribute('alt', /^장애\./);
  expect(await shown(page)).toContain('dead');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('radio', { name: 'Flow' })).toBeFocused();

  await test.step('an arrow key moves the figure, and a mistake keeps nobody out', async () => {
    await field(page).press('ControlOrMeta+End');
    await page.keyboard.insertText('\nrun for=1s\nmark b "Later"');
    await expect(preview(page)).toHaveAttribute('alt', /^Later/);
    for (const key of ['ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
    await expect(preview(page)).toHaveAttribute('alt', /^장애\./);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText('\nkill purple');
    await expect(problems(page)).toContainText('not purple');
    await expect(page.getByText('Not up to date')).toBeVisible();
    expect(await seriousViolations(page)).toEqual([]);
  });
});

test('what is saved is what the preview shows', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, '?example=failover');
  await write(page, FAILOVER);
  await page.getByRole('radio', { name: 'Flow' }).check();
  await page.getByLabel('Width').selectOption('560');
  await page.getByLabel('Theme').selectOption('dark');
  await button(page, 'Servers and keys').click();
  await page.getByRole('checkbox', { name: 'blue' }).uncheck();
  await page.keyboard.press('Escape');
  const svg = await saved(page, 'SVG');
  expect([svg.name, svg.bytes.toString()]).toEqual(['pink-takes-over.svg', await shown(page)]);
  expect(await shown(page)).toMatch(/width="560".*fill="#e9edf1">pink takes/s);
  expect(await shown(page)).not.toContain('>blue<');
  const png = await compare(page, 'png', (await saved(page, 'PNG')).bytes, await shown(page));
  expect(png).toEqual({ width: 1120, frames: 1, different: 0 });
  await button(page, 'Copy picture').click();
  await expect(page.getByText('The picture is on the clipboard.')).toBeVisible();
  expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toEqual([
    'image/png',
  ]);

  const { bytes } = await saved(page, 'GIF');
  await expect(button(page, 'Pause')).toBeVisible();
  const moving = (await saved(page, 'Animated SVG')).bytes.toString();
  expect(moving).toMatch(/red is &lt;b&gt;gone&lt;\/b&gt;.*@keyframes/s);
  const gif = await compare(page, 'gif', bytes, moving.replace(/<style>.*<\/style>/s, ''));
  expect([gif.width, gif.frames > 5, Number(gif.different) < 100]).toEqual([560, true, true]);
});

test('element, frame and link show the chosen figure on another page', async ({ page, host }) => {
  await open(page, '?example=failover');
  await write(page, FAILOVER);
  await button(page, 'Text').click();
  await page.getByLabel('Labels in').selectOption('ko');
  await button(page, 'Time range').click();
  await page.getByLabel('Start', { exact: true }).fill('dead');
  await page.keyboard.press('Escape');
  await button(page, 'Code block').click();
  await page.getByLabel('Starts by itself').uncheck();
  await shown(page); // the code follows the preview
  const element = await codeOf(page, 'Element');
  const frame = await codeOf(page, 'iframe');
  const link = await codeOf(page, 'Link');

  await page.setViewportSize({ width: 360, height: 740 });
  for (const code of [element, frame]) {
    await page.goto(`${host}?src=about:blank`);
    await page.setContent(`<!doctype html><meta name="viewport" content="width=device-width">${code}`);
    await expect(page.frameLocator('iframe').locator('.headline')).toHaveText(
      'red is <b>gone</b> & {{quiet}}',
    );
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
  await page.goto(link);
  await expect(node(page, 'red')).toHaveAttribute('data-process', 'dead');
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');

  await open(page, `?lang=en#${link.slice(link.indexOf('#') + 1, -9)}`);
  await expect(page.getByRole('alert')).toContainText('Its end is missing');
});

test('a run that takes minutes does not hold up the next edit, on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  await write(page, 'cluster masters=300 replicas=1 rate=10000\nrun for=59m');
  await expect(page.getByText('Drawing …')).toBeVisible();
  await write(page, 'standalone\nmark a "Quick"');
  await expect(preview(page)).toHaveAttribute('alt', /^Quick/);
  await expect(preview(page)).toBeInViewport({ ratio: 1 });
  await expect(field(page)).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});
