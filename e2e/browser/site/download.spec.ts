// A first visit: what it downloads, and what happens while the engine is still on its way.
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path/posix';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { isOptionalEngineFile } from '../../../scripts/importTable.ts';
import { modulesFile } from '../../../scripts/vite/modules.ts';
import {
  expect,
  firstFrame,
  mainButton,
  moving,
  node,
  openCatalogue,
  openPage,
  seriousViolations,
  test,
} from '../fixtures.ts';
import { holdScripts } from '../holdScripts.ts';
import { slowLink } from './slowLink.ts';

/** The folders that a first visit may load, with their subfolders unless they end in `*`, and single files. Load anything else on demand: see CONTRIBUTING.md. */
const inWorker = [
  'engine', // but none of its optional parts
  'worker/*',
  'worker/{director,frames,key,messages,page,time}',
  'runs/{timeline,transcript}',
  'runs/share/*',
  'runs/urls/followedKeys',
  'runs/*',
];
const onPage = [
  'react',
  'react-dom',
  'scheduler',
  'zustand',
  'lucide-react',
  'd3-{selection,interpolate,color,ease}',
  'engine/{config,ipAddress,names,rangeCheck,servers,versions}', // the tables and formats that the page shares with it
  'engine/actions/{fields,notes,ranges}',
  'engine/client/{blockingTime,programs}',
  'engine/{server/quoting,server/rawReply,server/keyspace/slot,terminal/format,terminal/outputs}',
  'worker/*',
  'worker/director/joiningMaster',
  'worker/{frames,messages,page,time}',
  'runs/timeline',
  'runs/rediscli/{echo,head,openingLine,printable,scriptError}',
  'runs/{languages,lists,slotRanges}',
  'runs/share/{authored,base,printRun,refusal,rules,sharedView}',
  'runs/scenarios/{application,cluster,index,load,scenario,slotless}',
  'runs/scenarios/{compared,defaultView,lessonOrder,presets,sentinelOrCluster,topics,traffic}',
  'runs/urls/{address,followedKeys,query,siteFiles,sitePaths,stageViewNames}',
  'runs/privacy/privateNames',
  'runs/transcript/{actions,bytes,fileKinds,marks,masterOf,notes,oldLines,outputLimits,packed,printSettings}',
  'runs/transcript/{listDirectives,processes,quantities,script,settings,timed,values,words}',
  'i18n', // but not `lazyTexts`
  'lessons/{lazyLessons,page/lazy}',
  'story/{state,history,commands,chapters,subjects,situations,answer,facts,sentence}',
  'offers/{actions,risks,available,warnings,gestures,suggestions}',
  'offers/menus/nodeMenu',
  'scene/*',
  'scene/{diagram,clients,signs,draw,stage,ring}',
  'web/{app,firstScreen,offline,store,ui,view}',
  'web/panels/{act,gestures,key,present,sequence,stage,story,time}',
  'web/panels/find/FindingField',
  'web/panels/share/{AddressSync,DropOverlay,DropTarget,RefusedLinkPage,ShareNotices,addressHistory,lazyOpenInput}',
  'design/page/lazy',
  'audit/page/{lazy,translations}',
];
/** What a figure loads besides. It has no reader of transcripts or links until its URL holds one. */
const inFigure = [
  'engine/actions/refusals',
  'worker/director/{sentinelWeights,weight,weights}',
  'runs/{share/codec,share/crc32,transcript/leadIn,totals}',
  'figures/page/{embed,player}',
];
/** Matches the texts that load with their panels. */
const lazyTexts =
  /^i18n\/\w+\/(?:articles|class|compare|details|facts|figure|find|glossary|learn|legend|network|reading|sequence|settingsTab|shards|shareDialog|targetMenu|terminal|why|writes)\.ts$/;

const modulesOf = (url: string): string[] => JSON.parse(readFileSync(modulesFile(url), 'utf8')) as string[];

const expand = (pattern: string): string[] => {
  const [, before = pattern, names = ''] = /^(.*)\{(.*)\}$/.exec(pattern) ?? [];
  return names.split(',').map((name) => `${before}${name}/`);
};

for (const address of ['index.html?lang=ko', 'embed.html'])
  test(`${address} loads only what the first failover needs @quick`, async ({ page }) => {
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await openPage(page, address);
    await page.waitForLoadState('networkidle');
    expect(urls.filter((url) => url.includes('/worker-'))).toHaveLength(1);
    const others = urls
      .filter((url) => url.endsWith('.js') && !/\/engine-(?!core-)/.test(url)) // engineParts.spec.ts has the parts
      .flatMap((url) => {
        const allowed = (
          /\/(?:worker|engine)-/.test(url)
            ? inWorker
            : [...onPage, ...(address === 'embed.html' ? inFigure : [])]
        ).flatMap(expand);
        return modulesOf(url)
          .map((path) => path.replace(/^(?:src|node_modules)\//, ''))
          .filter(
            (path) =>
              lazyTexts.test(path) ||
              !allowed.some(
                (folder) =>
                  path.replace(/\.tsx?$/, '/').startsWith(folder) || folder === `${dirname(path)}/*/`,
              ),
          );
      });
    expect(others).toEqual([]);
    const core = urls.filter((url) => url.includes('/engine-core-')).flatMap(modulesOf);
    expect(core).toContain('src/engine/simulation.ts');
    expect(core.filter(isOptionalEngineFile)).toEqual(['src/engine/parts/all.ts']); // emptied
  });

async function gzippedKb(page: Page, urls: readonly string[]): Promise<number> {
  const files = await Promise.all(urls.map(async (url) => (await page.request.get(url)).body()));
  return files.reduce((sum, file) => sum + gzipSync(file).length, 0) / 1000;
}

for (const [address, maxKb, maxFiles] of [
  ['index.html', 675, 11],
  ['embed.html', 655, 9],
] as const)
  test(`${address} starts on less than ${maxKb} kB`, async ({ page }) => {
    const urls: string[] = [];
    page.on('request', (request) => urls.push(request.url()));
    await page.addInitScript('requestIdleCallback = () => 0'); // never idle
    await openPage(page, address);
    await page.waitForLoadState('networkidle');
    expect(urls.length).toBeLessThanOrEqual(maxFiles);
    expect(await gzippedKb(page, urls)).toBeLessThan(maxKb);
  });

test("a figure with a transcript asks for its reader before the page's script has arrived, and for no script later", async ({
  page,
}) => {
  const scripts: string[] = [];
  page.on('request', (request) => {
    if (/assets\/(?!worker-|engine-).*\.js$/.test(request.url())) scripts.push(request.url());
  });
  const arrive = await holdScripts(page, /assets\/shared-.*\.js$/);
  await page.goto(`embed.html#t1:${btoa('cluster masters=4 replicas=0')}`, { waitUntil: 'commit' });
  await expect.poll(() => scripts.flatMap(modulesOf)).toContain('src/runs/transcript/parse.ts');
  await page.waitForFunction(() => document.readyState !== 'loading');
  const early = [...scripts];
  arrive();
  await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
  expect(scripts).toEqual(early);
});

const MAX_TOUR_KB = 665;
/** Matches what the tour's first steps do without. */
const notInTour =
  /^src\/(?:scene\/(?:ring|shards)|offers\/available|web\/app\/Playground|web\/panels\/(?:act|gestures|terminal)|lessons\/(?:en|ko|format\/(?:markdown|parse)|versions\.)|runs\/transcript\/parse|i18n\/\w+\/(?:facts|glossary)\.ts|worker\/jobs|engine\/insight\/index)/;

test('the tour plays its first parts with one worker, and without the playground or a parser @quick', async ({
  page,
}) => {
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  await page.addInitScript('requestIdleCallback = () => 0'); // never idle
  await openPage(page, '?tour');
  for (const label of ['Store three keys', 'Kill the server', 'Next', 'Store another key'])
    await page.getByRole('button', { name: label }).click();
  await expect(mainButton(page)).toHaveText('Kill the master');
  expect(urls.filter((url) => url.includes('/worker-'))).toHaveLength(1);
  const modules = urls.filter((url) => url.endsWith('.js')).flatMap(modulesOf);
  expect(modules.filter((path) => notInTour.test(path))).toEqual([]);
  expect(await gzippedKb(page, urls)).toBeLessThan(MAX_TOUR_KB);
});

test('once it is idle, the tour fetches what its later steps and the playground need', async ({ page }) => {
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  await openPage(page, '?tour');
  await expect
    .poll(() => urls.filter((url) => url.endsWith('.js')).flatMap(modulesOf))
    .toEqual(
      expect.arrayContaining([
        'src/scene/shards/index.ts',
        'src/engine/parts/sentinel.ts',
        'src/web/app/Playground.tsx',
      ]),
    );
});

test("the playground is requested before the page's script has arrived, and no script later", async ({
  page,
}) => {
  const scripts: string[] = [];
  page.on('request', (request) => {
    if (/assets\/(?!worker-|engine-).*\.js$/.test(request.url())) scripts.push(request.url());
  });
  const arrive = await holdScripts(page, /assets\/shared-.*\.js$/);
  await page.goto('', { waitUntil: 'commit' });
  await expect.poll(() => scripts.flatMap(modulesOf)).toContain('src/web/app/Playground.tsx');
  await page.waitForFunction(() => document.readyState !== 'loading');
  const early = [...scripts];
  arrive();
  await firstFrame(page);
  expect(scripts).toEqual(early);
});

test('the tour loads no terminal and no glossary, and no other lesson until the list is opened', async ({
  page,
}) => {
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  const lessons = () =>
    urls
      .filter((url) => url.endsWith('.js'))
      .flatMap(modulesOf)
      .flatMap((path) => /^src\/lessons\/en\/(.*)\.md/.exec(path)?.[1] ?? []);
  await page.goto('?tour&step=compare');
  await expect(mainButton(page)).toBeVisible();
  expect(lessons()).toEqual([]); // the build has prepared the tour
  const modules = urls
    .filter((url) => url.endsWith('.js') && !/\/(?:worker|engine)-/.test(url))
    .flatMap(modulesOf);
  expect(modules.filter((path) => /commandDocs|glossar(?:y|ies)\.ts|panels\/terminal/.test(path))).toEqual(
    [],
  );
  await page.getByRole('button', { name: 'Lessons' }).click();
  await expect(page.locator('.topic img').first()).toBeVisible();
  expect(lessons()).toContain('failover');
});

const centres = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((all) =>
      all
        .map((each) => each.getBoundingClientRect())
        .map(({ x, y, width, height }) => [x + width / 2, y + height / 2]),
    );

for (const [address, width, height, headline, kill] of [
  ['', 1440, 900, 'Three masters share all keys', 'Kill n1'],
  ['?lang=ko&theme=dark&utm_source=mail', 390, 720, '마스터 3대가 모든 키를 나눠 맡습니다', 'n1 강제 종료'],
  ['embed.html?scenario=three-masters&seed=7', 700, 560, 'Three masters share all keys', 'Kill n1'],
] as const)
  test(`the HTML has the first picture, and the live scene takes its place: ${address}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const arrive = await holdScripts(page);
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('.headline')).toHaveText(headline);
    await expect(page.locator('html')).toHaveAttribute(
      'data-theme',
      address.includes('dark') ? 'dark' : 'auto',
    );
    await expect(page.locator('.first-stage .hs-node')).toHaveCount(6);
    const button = page.getByRole('button', { name: kill });
    const drawn = await centres(page, '.hs-node');
    const place = await button.boundingBox();
    const doors = await centres(page, '.tour-door');
    expect(doors).toHaveLength(address.startsWith('embed') ? 0 : 1);
    arrive();
    await firstFrame(page);
    await expect(page.locator('.first-stage')).toHaveCount(0);
    expect(await centres(page, '.tour-door')).toEqual(doors);
    expect(await button.boundingBox()).toEqual(place);
    const moved = (await centres(page, '.hs-node')).map(([x = 0, y = 0], i) =>
      Math.hypot(x - (drawn[i]?.[0] ?? 0), y - (drawn[i]?.[1] ?? 0)),
    );
    expect(Math.max(...moved)).toBeLessThan(16);
  });

/** Runs on the page. Notes each change of the headline, and of n1 on the live stage. */
function recordScreens(): void {
  const seen = new Set<string>();
  Object.assign(window, { seen });
  new MutationObserver(() => {
    const state = document.querySelector('[data-node="n1"]')?.getAttribute('data-process');
    seen.add(`${document.querySelector('.headline')?.textContent}`).add(state ?? 'dead');
  }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
}

test.describe('in motion', () => {
  test.use({ ...moving, isImpatient: true });
  for (const [address, kill, dead, held] of [
    ['?speed=10', 'Kill n1', 'n1 is dead', /assets\/.*\.js$/],
    ['?speed=10&lang=ko', 'n1 강제 종료', 'n1이 강제 종료됐습니다', /assets\/worker-/],
    ['embed.html?speed=10', 'Kill n1', 'n1 is dead', /assets\/.*\.js$/],
  ] as const)
    test(`an early Kill shows a dead n1 at once, which is never alive again: ${address}`, async ({
      page,
    }) => {
      const arrive = await holdScripts(page, held);
      await page.goto(address, { waitUntil: 'commit' });
      if (held.test('assets/worker-')) await expect(page.locator('.first')).toHaveCount(0); // the page has its own script
      const before = (await page.locator('.headline').textContent()) ?? '';
      await page.getByRole('button', { name: kill }).dblclick();
      await expect(page.locator('.headline')).toHaveText(dead);
      await expect(page.locator('.first-stage [data-process="dead"]')).toHaveCount(1);
      await expect(page.locator('.first-stage [aria-busy]')).toContainText('…');
      await page.evaluate(recordScreens);
      arrive();
      await expect(node(page, 'n4')).toHaveAttribute('data-role', 'master');
      const seen = await page.evaluate(() => [...(window as unknown as { seen: Set<string> }).seen]);
      expect(seen.filter((each) => each === 'up' || each === before)).toEqual([]);
      await expect(page.locator('[data-chapter="action"]')).toHaveCount(address.startsWith('embed') ? 0 : 1);
      expect(await seriousViolations(page)).toEqual([]);
    });
});

for (const [address, width, height] of [
  ['?tour', 1366, 768],
  ['?lesson=tour&lang=ko', 390, 720],
] as const)
  test(`the HTML has the tour's first step, and the live one takes its place: ${address}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const arrive = await holdScripts(page);
    await page.goto(address, { waitUntil: 'commit' });
    const parts =
      '.lesson-title h1, .prose, .lesson-picture .hs-node, .lesson-picture text, .lesson-actions button';
    const look = async () => ({
      texts: (await page.locator(parts).allTextContents()).filter((text) => text !== ''),
      places: await centres(page, '.lesson-title h1, .prose, .hs-node, .lesson-actions button'),
    });
    await expect(page.locator('.hs-node')).toHaveCount(1);
    const { texts, places } = await look();
    arrive();
    await firstFrame(page);
    await expect(page.locator('.first-still')).toHaveCount(0);
    expect(await look()).toEqual({
      texts,
      places: places.map((place) => place.map((px) => expect.closeTo(px, -1))),
    });
  });

test("an early press of the tour's button is carried out when the engine is ready", async ({ page }) => {
  const arrive = await holdScripts(page);
  await page.goto('?tour', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Store three keys' }).click();
  await expect(page.getByRole('button')).toHaveText('Loading the simulator …');
  arrive();
  await expect(mainButton(page)).toHaveText('Kill the server');
  await expect(mainButton(page)).toBeFocused();
});

test('an address of another scene gets a placeholder', async ({ page }) => {
  await holdScripts(page);
  for (const address of ['?scenario=sentinel', '?seed=8', '?t=9s', 'embed.html#d1:5.abcde']) {
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('.headline')).toHaveText('Starting …');
    await expect(page.locator('.hs-node')).toHaveCount(0);
  }
  for (const address of ['?tour&step=2', '?tour&present=yes', '?lesson=lost']) {
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('.course')).toHaveText('Starting …');
  }
});

test('an engine that takes minutes to arrive is fetched once, and opens what was chosen meanwhile', async ({
  page,
}) => {
  const engines: string[] = [];
  let arrive = (): void => undefined;
  const arrival = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(/assets\/(?:worker|mainThreadEngine)-/, async (route) => {
    engines.push(route.request().url());
    await arrival;
    await route.continue();
  });
  await page.clock.install();
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await openCatalogue(page);
  await page.getByRole('button', { name: 'What does Sentinel do?' }).first().click();
  await expect(page.locator('.first-stage')).toHaveCount(0);
  await page.clock.fastForward('05:00');
  arrive();
  await firstFrame(page);
  await expect(node(page, 's1')).toBeVisible();
  expect(page.workers()).toHaveLength(1);
  expect(engines).toHaveLength(1);
});

test('at 400 kbit/s the page starts in a worker, and fetches each file once @nightly', async ({
  context,
  site,
}) => {
  const link = await slowLink(site, 400_000);
  const page = await context.newPage();
  await page.goto(link.url);
  await firstFrame(page);
  link.close();
  const paths = link.sent.map(({ path }) => path);
  expect(page.workers()).toHaveLength(1);
  expect(paths).toEqual([...new Set(paths)]);
  expect(paths.join()).not.toContain('mainThreadEngine');
});
