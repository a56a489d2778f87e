// The manual in a browser. Its pages come from the Markdown below, so that the real texts may change; its script and styles are built.
import { writeManual } from '../../../src/site/manual/write.ts';
import { expect, openPage, seriousViolations, test } from '../fixtures.ts';

const filler = 'A paragraph.\n\n'.repeat(30);
const sources: Readonly<Record<string, string>> = {
  'docs/README.md': '# Manual\n[All pages](contents.md)',
  'docs/contents.md': '# Contents\n## Start\n- [One](one.md): code\n- [Two](deep/two.md): a figure',
  'docs/one.md': `# One\n## Code\n\`\`\`js\nconst a = f('b', 1); // c\n\`\`\`\n${filler}## Options\n| a | b |\n|---|--:|\n| \`--seed\` | 7 |\n\n${filler}`,
  'docs/deep/two.md': '# Two\n```hashslot\nreplication\nrun for=1s\n```',
};

test('the menu leads to the manual, which has the same theme and leads back', async ({ page, context }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByLabel('Theme').selectOption('dark');
  const opened = context.waitForEvent('page');
  await page.getByRole('menuitem', { name: 'Manual' }).click();
  const manual = await opened;
  await expect(manual.locator('html')).toHaveCSS('color-scheme', 'dark');
  await manual.getByRole('button', { name: 'Dark theme', pressed: true }).click();
  await expect(manual.locator('html')).toHaveCSS('color-scheme', 'light');
  await manual.getByRole('banner').getByRole('link', { name: 'Playground' }).click();
  await expect(manual.locator('html')).toHaveAttribute('data-theme', 'auto');
});

test.describe('a small manual', () => {
  test.beforeEach(async ({ page, site }) => {
    const { files } = writeManual(
      { pages: Object.keys(sources), read: (path) => sources[path] ?? null },
      { address: null, icon: '<link rel="icon" href="data:," />' },
      undefined,
      { 'old.md': 'one.md#code', 'old.md#그림': 'deep/two.md#two', 'deep/two.md#flags': 'one.md#options' },
    );
    for (const [path, body] of files)
      await page.route(site + path, (route) => route.fulfill({ body, contentType: 'text/html' }));
  });

  test('has code to copy, a search, a table of contents and a live figure', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.goto('docs/one.html');
    await page.getByRole('button', { name: 'Copy' }).click();
    await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe("const a = f('b', 1); // c");
    expect(await seriousViolations(page)).toEqual([]);
    expect(asked.join()).not.toContain('search.json');

    await page.emulateMedia({ colorScheme: 'dark' });
    await page.keyboard.press('/');
    await page.keyboard.type('--see');
    await expect(page.getByRole('option', { selected: true }).locator('mark')).toHaveText('--seed');
    expect(await seriousViolations(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(page.getByRole('row', { name: '--seed' })).toBeInViewport();
    await expect(page.locator('[aria-current=location]')).toHaveText('Options');

    await page.getByRole('link', { name: 'Next Two' }).click();
    await expect(page.frameLocator('hashslot-player iframe').locator('[data-node="n1"]')).toBeVisible();
  });

  test('leads from an old address to the new place', async ({ page, site }) => {
    for (const [old, now] of [
      ['old.html', 'one.html#code'],
      ['old.html#options', 'one.html#options'],
      ['deep/two.html#flags', 'one.html#options'],
      ['old.html#그림', 'deep/two.html#two'],
    ]) {
      await page.goto(`docs/${old}`, { waitUntil: 'commit' });
      await expect(page).toHaveURL(`${site}docs/${now}`);
    }
  });

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 320, height: 640 } });

    test('has its pages in a drawer', async ({ page }) => {
      await page.goto('docs/index.html');
      await page.getByRole('button', { name: 'Menu' }).click();
      await page.getByRole('dialog').getByRole('link', { name: 'One' }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('One');
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
    });

    test.describe('without JavaScript', () => {
      test.use({ javaScriptEnabled: false });

      test('can be read by way of the contents', async ({ page }) => {
        await page.goto('docs/one.html');
        await expect(page.getByRole('button')).toHaveCount(0);
        await page.getByRole('link', { name: 'Manual' }).click();
        await page.getByRole('link', { name: 'All pages' }).click();
        await page.waitForURL('**/contents.html'); // until its styles are there, the side bar has the same links
        await page.getByRole('link', { name: 'Two' }).click();
        await expect(page.getByRole('img')).toBeVisible();
      });
    });
  });
});
