// Figures from programs of their own: e2e/bench measures the built page in Chromium, bridgeLoad.ts the bridge.
// Boundary: runs them. If something is missing, it returns the reason in place of figures.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

const PLAYWRIGHT = 'node_modules/@playwright/test/cli.js';
const CONFIG = 'e2e/bench/playwright.config.ts';

/** npm sets the package's folder; a program that was started by hand is at the root. */
const rootFolder = (): string =>
  process.env.npm_package_json ? dirname(process.env.npm_package_json) : process.cwd();

const readMeasurements = (lines: string): readonly Measurement[] =>
  lines
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Measurement);

/** The bridge's figures, and beside them those of a real server; or the reason why there are none. */
export function measureBridge(): readonly Measurement[] | string {
  const words = ['scripts/run-ts.mjs', 'src/node/cli/bench/bridgeLoad.ts'];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: rootFolder(),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (status === 0) process.stderr.write(stderr);
  return status === 0 ? readMeasurements(stdout) : stderr.trim();
}

/** The figures, or the reason why there are none. */
export function measureBrowser(): readonly Measurement[] | string {
  const root = rootFolder();
  if (!existsSync(join(root, PLAYWRIGHT))) return `${PLAYWRIGHT} is not installed`;
  if (!existsSync(join(root, 'dist/index.html'))) return 'the page is not built yet: npm run build';
  const folder = mkdtempSync(join(tmpdir(), 'hashslot-'));
  const file = join(folder, 'figures.jsonl');
  try {
    const program = [PLAYWRIGHT, 'test', '--config', CONFIG, '--reporter', 'line'];
    const env = { ...process.env, HASHSLOT_FIGURES: file };
    const { stdout } = spawnSync(process.execPath, program, { cwd: root, env, encoding: 'utf8' });
    if (!existsSync(file)) return stdout.trim() || 'Chromium measured nothing';
    return readMeasurements(readFileSync(file, 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
