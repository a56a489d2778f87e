// What an installed package must do, however it was installed. Source: docs/, whose examples run here word for word.
import { spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { expect, onTestFinished, test } from 'vitest';
import { findChromium, howToInstall } from '../../../scripts/chromium.mjs';
import { root } from '../../../scripts/install.mjs';
import { run, shell } from './install.ts';

/** The first example of a page that contains this text. */
export function example(page: string, text: string): string {
  const found = [...readFileSync(join(root, page), 'utf8').matchAll(/```js\n([^`]*(?:`[^`]+`[^`]*)*)\n```/g)];
  const code = found.map(([, code = '']) => code).find((code) => code.includes(text));
  if (code === undefined) throw new Error(`${page} has no example with ${text}`);
  return code;
}

export const evaluate = async (cwd: string, program: string, type = 'module'): Promise<string> =>
  (await run(process.execPath, [`--input-type=${type}`, '--eval', program], { cwd })).stdout.trim();

export const hashslot = (cwd: string): string => join(cwd, 'node_modules/hashslot/src/api/hashslot.mjs');

/** Waits until that page shows a running cluster. */
export async function look(address: string, frame = ''): Promise<void> {
  const executablePath = await findChromium();
  if (!executablePath) throw new Error(howToInstall);
  const browser = await chromium.launch({ executablePath });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const seen = frame === '' ? page : page.frameLocator(frame);
  await page.goto(address);
  await seen.locator('[data-node="n1"][data-role="master"]').first().waitFor();
}

/** The program prints its address and no warning, serves the page, and ends when it is told to. */
export async function expectPage(program: ChildProcessWithoutNullStreams): Promise<void> {
  const closed = once(program, 'close');
  try {
    const [said] = await Promise.race([once(program.stdout, 'data'), once(program.stderr, 'data')]);
    expect(String(said)).toMatch(/^Hashslot runs at http:\/\/(?:localhost|127\.0\.0\.1):\d+\/ /);
    expect(String(said)).toContain('\nOffline use is off');
    await look(/http:\S+/.exec(String(said))?.[0] ?? '');
  } finally {
    program.kill();
  }
  const [code] = await closed;
  if (process.platform !== 'win32') expect(code).toBe(0); // there, kill() sends no signal that a program could handle
}

/** Every file with its content. */
export const contents = (folder: string): readonly (readonly [string, string])[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .toSorted()
    .map((path) => [path.slice(folder.length + 1), readFileSync(path, 'latin1')]);

export function testMainJobs(project: () => string): void {
  test('opens the page', () => expectPage(spawn(process.execPath, [hashslot(project()), 'open'])));

  test('runs a transcript', async () => {
    const file = join(root, 'src/engine/testdata/failover.txt');
    const { stdout } = await shell(project(), `npx --no hashslot run "${file}"`);
    expect(stdout).toBe(readFileSync(file, 'utf8'));
  });

  test('draws a figure, and scores a design', async () => {
    const file = join(root, 'docs/pictures/failover.txt');
    await shell(project(), `npx --no hashslot figure "${file}" --out failover.svg`);
    expect(readFileSync(join(project(), 'failover.svg'), 'utf8')).toMatch(/^<svg /);
    writeFileSync(join(project(), 'shop.txt'), 'standalone\n');
    const { stdout } = await shell(project(), 'npx --no hashslot score shop.txt --json');
    expect(stdout).toContain('{"fault":"crash"');
  });

  test("serves the manual's client", async () => {
    const program = example('docs/reference/javascript.md', "from 'hashslot/bridge'");
    expect((await evaluate(project(), program)).split('\n').at(-1)).toBe('Grace');
  });

  test('steps the engine, also from CommonJS', async () => {
    const program = example('docs/reference/javascript.md', "from 'hashslot/engine'");
    const said = await evaluate(project(), program);
    expect(said).toMatch(/^n4 is a master after 4\.\d+ s, run [0-9a-f]{16}$/);
    const common = program.replace(/import (.*) from (.*);/, 'const $1 = require($2);');
    expect(await evaluate(project(), common, 'commonjs')).toBe(said);
  });
}
