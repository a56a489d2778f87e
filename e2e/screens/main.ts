// `npm run screens`: walks the built site in a browser, and judges the geometry of each screen. See e2e/judges/README.md.
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import type { Browser, Page } from '@playwright/test';
import { findChromium, howToInstall, testBrowserEnv } from '../../scripts/chromium.mjs';
import '../../src/node/fromSources.ts';
import type { Job } from './jobs.ts';
import { runJob } from './run.ts';
import type { Result, Shot } from './run.ts';
import { serveSite } from './site.ts';
import type { Site } from './site.ts';
import { newPage } from './tab.ts';

const { knownNames, selectJobs } = await import('./jobs.ts');
const { describeTotals, describeWalk, hasFailed } = await import('./report.ts');
const { SHEETS, writeSheets } = await import('./sheets.ts');

const USAGE = `usage: npm run screens -- [NAME …] [--site FOLDER] [--dark] [--no-sheets]
names: ${knownNames.filter((name) => !name.includes('/')).join(' ')}`;

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        site: { type: 'string', default: 'dist' },
        dark: { type: 'boolean', default: false },
        'no-sheets': { type: 'boolean', default: false },
      },
    });
  } catch {
    return refuse(USAGE);
  }
}

const { values, positionals: names } = readArguments();

/** Takes jobs until none is left. A tab serves all walks of its device, since it has the scripts compiled. */
async function work(
  browser: Browser,
  site: Site,
  queue: Job[],
  onResult: (result: Result) => void,
): Promise<void> {
  let page: Page | undefined;
  let blank: Page | undefined;
  let last: Result | undefined;
  for (let job = queue.shift(); job; job = queue.shift()) {
    if (!page || last?.job.device !== job.device || last.errors.length > 0) {
      await page?.close();
      page = await newPage(browser, site, job.device, values.dark);
    }
    const shots: Shot[] | null = values['no-sheets'] ? null : [];
    last = await runJob(page, job, shots);
    if (shots) await writeSheets((blank ??= await browser.newPage()), job, shots, values.dark);
    onResult(last);
  }
}

/** Prints the results in the order of the jobs, so that two runs can be compared. */
async function runAll(jobs: readonly Job[]): Promise<readonly Result[]> {
  const executablePath = (await findChromium()) ?? refuse(howToInstall);
  const site = await serveSite(resolve(values.site));
  const browser = await chromium.launch({
    executablePath,
    env: testBrowserEnv,
    args: ['--disable-gpu', '--disable-smooth-scrolling'],
  });
  const queue = [...jobs];
  const results: Result[] = [];
  let printed = 0;
  const onResult = (result: Result): void => {
    results[jobs.indexOf(result.job)] = result;
    for (let next = results[printed]; next; next = results[++printed]) console.log(describeWalk(next));
  };
  const tabs = Math.min(8, availableParallelism() + 1); // a tab often waits for the browser's next frame
  try {
    await Promise.all(Array.from({ length: tabs }, () => work(browser, site, queue, onResult)));
    return results;
  } finally {
    await browser.close();
    site.close();
  }
}

const unknown = names.filter((name) => !knownNames.includes(name));
if (unknown.length > 0) refuse(`unknown name: ${unknown.join(', ')}\n${USAGE}`);
if (!existsSync(join(values.site, 'assets'))) refuse(`${values.site} has no built site: npm run build`);

const results = await runAll(selectJobs(names));
if (!values['no-sheets']) console.log(`\nThe contact sheets are in ${SHEETS}/`);
console.log(`\n${describeTotals(results)}`);
process.exitCode = results.some(hasFailed) ? 1 : 0;
