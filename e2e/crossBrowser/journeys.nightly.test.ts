// The main journeys in Firefox, Firefox 115 and WebKit, against the built site. Node replays their runs to the same hashes.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { create } from '../../src/engine/index.ts';
import { readLink } from '../../src/runs/share/readLink.ts';
import type { HashslotPlayer } from '../../src/figures/page/player/element.ts';
import { blogPost } from '../browser/figures/blogPost.ts';
import * as inPage from './inPage.ts';
import { browsers, launch, whyMissing } from './launch.ts';
import { expectScriptedHash } from './scriptedRun.ts';
import { dist, serveHostPage, serveSite } from './site.ts';
import { keys, patience } from './webdriver.ts';
import type { Session } from './webdriver.ts';

let page: Session;
let site: Awaited<ReturnType<typeof serveSite>>;

const paused = '?scenario=three-masters&seed=7&autoplay=no&t=2s';
const shards = { light: ['#2f6bd8', '#0a7f8f', '#b04a86'], dark: ['#7da9ff', '#43c6d4', '#e88bc0'] };
const soon = <T>(read: () => Promise<T>) => expect.poll(read, patience);

async function open(address: string): Promise<void> {
  await page.goto(new URL(address, site.url).href);
  await page.evaluate(inPage.record);
  await page.find('[data-node][data-role]');
}

async function openTool(name: string): Promise<void> {
  await page.click('button', 'Tools');
  await page.click('.menu button', name);
  await page.find('h2', name);
}

async function failOver(): Promise<void> {
  await page.click('button', 'Kill n1');
  await page.find('[data-node=n1][data-process=dead]');
  await soon(async () => {
    if (await page.has('.play', 'Play')) await page.click('.play');
    return page.has('[data-node=n4][data-role=master]');
  }).toBe(true);
}

/** Replays the run of a link in Node, and returns the hash that both have. */
async function expectSameHashInNode(link: string): Promise<string> {
  const run = await readLink(new URL(link).hash.slice(1));
  if ('why' in run) throw new Error(`the link is refused: ${run.why}`);
  const simulation = create(run.config, run.seed);
  for (const { at, action } of run.timeline.filter(({ at }) => at <= run.at)) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil(run.at as typeof simulation.now);
  expect(run.at).toBeGreaterThan(0);
  expect(run.hash).toBe(simulation.hash());
  return simulation.hash();
}

async function sharedLink(): Promise<string> {
  await page.click('button', 'Share');
  await soon(() => page.text('.share-link input')).toContain('#d1:');
  return page.text('.share-link input');
}

async function save(button: string, type: string): Promise<string> {
  await page.click('button', button);
  await soon(() => page.evaluate(inPage.saved)).toContain(`data:${type}`);
  return String(await page.evaluate(inPage.saved));
}

async function expectColours(picture: string, colours: string[]): Promise<void> {
  expect(await page.evaluate(inPage.coloursOf, picture)).toEqual(expect.arrayContaining(colours));
}

describe.for(browsers)('$name', { timeout: 3 * patience.timeout }, (browser) => {
  const missing = whyMissing(browser);

  beforeAll(async () => {
    if (missing) return undefined;
    const { session, close } = await launch(browser).catch(() => launch(browser)); // WebKit sometimes hangs while it starts
    page = session;
    return close;
  }, 4 * patience.timeout);

  beforeEach(async ({ skip }) => {
    if (missing) console.log(`skipped: ${missing}`);
    if (missing) skip();
    site = await serveSite();
    return async () => {
      const thrown = await page.evaluate(inPage.thrown).finally(() => site.close());
      expect(thrown).toEqual([]);
    };
  }, patience.timeout);

  test('a killed master is replaced, and the link opens the same run', async () => {
    await open(`${paused}&speed=10`);
    await failOver();
    await page.click('.play', 'Pause');
    await page.find('.play', 'Play'); // the link of a run that is still playing opens playing
    const link = await sharedLink();
    const hash = await expectSameHashInNode(link);
    await open(link);
    await page.find('[data-node=n4][data-role=master]');
    await page.click('button', 'Share');
    await page.click('summary', 'Seed and hash');
    await soon(() => page.text('.share-hash')).toContain(hash);
  });

  test('a split brain under Sentinel has the same hash without a worker', async () => {
    await open('?scenario=split-brain&t=30s&autoplay=no&worker=off');
    await page.find('.clock', '0:30');
    await expectSameHashInNode(await sharedLink());
  });

  test('scripts, a stream and eviction have the same hash', () => expectScriptedHash(page, site.url));

  test('the single file runs from a disk', async () => {
    await open(`${pathToFileURL(join(dist, 'single/index.html')).href}${paused}&speed=10`);
    await failOver();
    await expectSameHashInNode(await sharedLink());
  });

  test('menus, keys, details and the explanation of a word work', async () => {
    await open(paused);
    expect(await page.has('.popover')).toBe(false);
    await page.click('button', 'Menu');
    await page.find('a', 'Manual');
    await page.press(keys.escape);
    await soon(() => page.has('.popover')).toBe(false);
    await page.click('[role=tab]', 'Details');
    await page.click('.panel .term');
    await page.find('.explained');
    await page.click('.logo');
    await soon(() => page.has('.explained')).toBe(false);
    await page.click('[data-table-node=n2] button');
    await page.find('h2', 'n2 serves slots');
    await page.press('p');
    await page.find('[data-presenting=true]');
  });

  test('the field finds a setting, which applies at once, and Undo takes it back', async () => {
    const row = '[data-setting=coverage]';
    const chosen = () => page.text(`${row} [data-checked=true]`);
    await open(paused);
    await page.type('.key-field input', 'if a shard is down');
    await page.find('.find-list [aria-selected=true]', 'If a shard is down');
    await page.press(keys.enter);
    await page.find(`${row} input:checked:focus`);
    await page.click(`${row} label`, 'serve the rest');
    await soon(chosen).toContain('serve the rest');
    await page.click('button', 'Undo');
    await soon(chosen).toContain('stop all');
  });

  test('pieces are dragged on the design board, and the scorecard follows', async () => {
    await page.goto(`${site.url}?design&deployment=standalone`);
    await page.evaluate(inPage.record);
    await page.drag('[aria-label="Add a replica"]', '[data-zone=z2]');
    await page.find('.piece', 'n2, replica of n1, in zone 2');
    await page.drag('.piece[data-name=n1]', '[data-zone=z3]');
    await page.find('.piece', 'n1, master, in zone 3');
    expect(await page.has('.board-menu')).toBe(false);
    await soon(() => page.text('[data-box="power z3"]')).toMatch(/\d+ fail/);
    await soon(() => page.text('[data-box="power z2"]')).toContain('all served');
  });

  test('every tool opens, and the terminal answers', async () => {
    await open('?scenario=three-masters&seed=7&speed=1');
    await openTool('Terminal');
    await page.find('.terminal-entry .terminal-prompt', '127');
    await page.type('.terminal-entry input', `set foo bar${keys.enter}`);
    await soon(() => page.text('[role=log]')).toContain('MOVED 12182');
    await page.click('.play', 'Pause');
    const tools = {
      Writes: '.writes-verdict',
      'Over time': 'svg',
      Compare: 'button',
    };
    for (const [name, content] of Object.entries(tools)) {
      await openTool(name);
      await page.find(`.panel ${content}`);
    }
  });

  test('a lesson asks a question and answers it, in Korean', async () => {
    await open('?lesson=lost&step=2&speed=100&lang=ko');
    await page.click('.question label');
    await page.click('.lesson .primary');
    await page.find('.answer [data-right=true]');
    expect(await page.text('.answer')).toMatch(/[가-힣]/);
  });

  test('a pasted cluster is studied, and its report is saved', async () => {
    const nodes = ['0-5460', '5461-10922', '10923-16383'].map(
      (slots, i) =>
        `${String(i + 1).repeat(40)} 10.0.1.${i + 1}:6379@16379,cache-${i} master - 0 0 ${i + 1} connected ${slots}`,
    );
    await open(paused);
    await page.click('button', 'Tools');
    await page.click('button', 'What if');
    await page.click('button', 'Paste your own cluster or logs');
    await page.evaluate(inPage.paste, await page.find('.panel textarea'), nodes.join('\n'));
    await page.click('button', 'Show my cluster');
    await soon(() => page.text('.yours-losses')).toContain('Down until');
    await page.click('button', 'Share');
    await page.click('dialog label', 'Share the names');
    const report = await fetch(await save('Download', 'text/html'));
    expect(await report.text()).toContain('cache-2');
  });

  test('the editor takes Korean text, and its pictures and those of lessons have their colours', async () => {
    await page.goto(`${site.url}editor/?example=hash-tags`);
    await page.evaluate(inPage.record);
    await page.find('.figure-preview img');
    const isStyled = await page.evaluate(() => {
      const content = document
        .querySelector('.text-field')
        ?.shadowRoot?.querySelector<HTMLElement>('.cm-content');
      content?.focus();
      return content && getComputedStyle(content).whiteSpace !== 'normal';
    });
    expect(isStyled).toBe(true);
    for (const key of [keys.enter, ...'mark z '.split('')]) await page.press(key);
    await page.evaluate(() => document.execCommand('insertText', false, '"한글 제목"'));
    await page.find('.figure-preview img[alt^="한글 제목"]');
    await expectColours(await save('SVG', 'image/svg'), shards.light);
    await page.evaluate(() => {
      const theme = document.querySelector<HTMLSelectElement>('select[aria-label="Theme"]');
      if (theme)
        Object.assign(theme, { value: 'dark' }).dispatchEvent(new Event('change', { bubbles: true }));
    });
    await expectColours(await save('PNG', 'image/png'), shards.dark);
    await save('GIF', 'image/gif');
    for (const form of ['Link', 'iframe']) {
      await page.click('button', form);
      await page.find('[role=status]', `The ${form.toLowerCase()} is on the clipboard.`);
    }
    await expectColours('../learn/slots/1.svg', shards.light);
    await expectColours('../learn/slots/1.svg#dark', shards.dark);
  });

  test('the element plays a failover, and follows the colours of its page', async () => {
    await page.goto(`${site.url}example/`);
    await page.evaluate(() => {
      document.body.innerHTML = '<hashslot-player scenario="three-masters" t="2s"></hashslot-player>';
    });
    const frame = await vi.waitUntil(() => page.evaluate(inPage.liveIframe), patience);
    const player = await page.find('hashslot-player');
    const theme = () =>
      page.evaluate(
        (element: HTMLIFrameElement) => element.contentDocument?.documentElement.dataset['theme'],
        frame,
      );
    expect(await theme()).toBe('light');
    await page.evaluate(() => (document.documentElement.style.colorScheme = 'dark'));
    await soon(theme).toBe('dark');
    await page.evaluate((element: HashslotPlayer) => (element.playbackRate = 10), player);
    await page.send('/frame', { id: frame });
    await failOver();
    await page.click('.play', 'Pause');
    await page.send('/frame', { id: null });
    await expectSameHashInNode(await page.evaluate((element: HashslotPlayer) => element.link(), player));
  });

  test('a figure on another origin loads the parts of its run into its worker', async () => {
    const host = await serveHostPage(`${site.url}embed.html?scenario=sentinel&speed=10`);
    onTestFinished(host.close);
    await page.goto(host.url);
    await page.send('/frame', { id: await page.find('iframe') });
    await page.find('[data-node=s1]');
    const files = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    await page.send('/frame', { id: null });
    expect(files.join()).not.toContain('mainThreadEngine');
  });

  test('a moving picture can be stopped, and gives way to the live figure', async () => {
    await page.goto(`${site.url}example/`);
    await page.evaluate((post: string) => (document.body.innerHTML = post), blogPost('/', 'animate'));
    const isMoving = () =>
      page.evaluate(() => document.querySelector('img')?.currentSrc.includes('keyframes'));
    const press = (button: string) =>
      page.evaluate((selector: string) => {
        document.querySelector('hashslot-player')?.shadowRoot?.querySelector<HTMLElement>(selector)?.click();
      }, button);
    await soon(isMoving).toBe(true);
    await press('.motion');
    await soon(isMoving).toBe(false);
    await press('.motion');
    await soon(isMoving).toBe(true);
    await page.evaluate(() => (document.documentElement.style.colorScheme = 'dark'));
    const address = () => page.evaluate(() => document.querySelector('img')?.currentSrc ?? '');
    await soon(async () => (await address()).endsWith('#dark')).toBe(true);
    const dark = await address();
    await page.evaluate(() => (document.documentElement.style.colorScheme = 'light'));
    await expectColours(dark, ['#0f1318']); // the dark paper
    await press('[part=play]');
    await vi.waitUntil(() => page.evaluate(inPage.liveIframe), patience);
  });

  test('the tour begins, Shards shows load, and the search finds a word', async () => {
    await open('?tour');
    await page.click('[data-press]', 'Store three keys');
    await page.find('[data-press]', 'Kill the server');
    await open('?scenario=scale-out');
    await page.find('.hs-stage[data-view=shards] text', 'load');
    await page.goto(`${site.url}learn/#search`);
    await page.type('.finder input', 'hash slot');
    await page.click('a[href$="glossary/#slot"]');
    await page.find('h1', 'Glossary');
  });

  test('a sandboxed frame links to the single file, which runs there', async () => {
    await page.goto(`${site.url}learn/`);
    await page.evaluate(() => {
      document.body.innerHTML =
        '<iframe sandbox="allow-scripts" src="../embed.html" width="640" height="480">';
    });
    await page.send('/frame', { id: await page.find('iframe') });
    await page.click('[role=alert] a', 'single/embed.html');
    await page.find('[data-node][data-role]');
  });

  test('a page whose script failed to load says so, and a reload starts it', async () => {
    site.drops = /shared-/;
    await page.goto(site.url + paused);
    await page.find('[role=alert]', 'Hashslot could not start');
    site.drops = null;
    await page.send('/refresh', {});
    await page.find('[data-node][data-role]');
  });

  test('a tool that failed to load can be had when the network is back', async () => {
    await open(paused);
    await page.click('button', 'Tools');
    await page.find('.menu button', 'Writes'); // the menu is a download too
    site.drops = /./;
    await page.click('.menu button', 'Writes');
    await page.find('.missing button', 'Try again');
    site.drops = null;
    await page.click('.missing button');
    // Some browsers never ask twice for a module. There the page offers a reload.
    const hasTool = () => page.has('.writes-verdict');
    await soon(async () => (await hasTool()) || page.has('.missing button', 'Reload')).toBe(true);
    await page.evaluate(() => document.querySelector<HTMLElement>('.missing button')?.click());
    await page.find('.writes-verdict');
  });
});
