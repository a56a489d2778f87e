// Finds the Chromium for the browser tests, or installs one.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { aptInstall, mayInstall } from './apt.mjs';

/** Draws the same pages without a browser around them, with half the work. */
const shell = '/usr/bin/chromium-headless-shell';

const { PATH = '', PROGRAMFILES, 'PROGRAMFILES(X86)': PROGRAMFILES_X86, LOCALAPPDATA } = process.env;

/**
 * @param {readonly (string | undefined)[]} folders
 * @param {readonly string[]} names
 */
const within = (folders, names) =>
  names.flatMap((name) => folders.flatMap((folder) => (folder ? join(folder, name) : [])));

/** Chromium, Chrome and Edge on Linux, macOS and Windows, for all users or for one. */
const usualPlaces = [
  ...within(PATH.split(delimiter), [
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'microsoft-edge',
  ]),
  ...within(
    ['/Applications', join(homedir(), 'Applications')],
    ['Google Chrome', 'Chromium', 'Microsoft Edge'].map((name) => `${name}.app/Contents/MacOS/${name}`),
  ),
  ...within(
    [PROGRAMFILES, PROGRAMFILES_X86, LOCALAPPDATA],
    ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'],
  ),
];

const shellPackage = 'chromium-headless-shell';
/** Without a Korean font, pictures show boxes. */
const fontPackage = 'fonts-noto-cjk';

/** The environment of a browser that judges layouts. Set FONTCONFIG_FILE to see the site in other fonts. */
export const testBrowserEnv = {
  FONTCONFIG_FILE: join(import.meta.dirname, 'testFonts.conf'),
  ...process.env,
};

export const howToInstall =
  `${process.env.CHROMIUM ? 'the variable CHROMIUM names no file' : 'no Chromium, Chrome or Edge found'}: ` +
  `install one (Debian: apt-get install ${shellPackage} ${fontPackage}; anywhere: ` +
  'npx playwright install chromium) or name one in the variable CHROMIUM';

/**
 * The variable CHROMIUM first, then the shell, then Playwright's own, then where systems put one.
 * @returns {Promise<string | null>}
 */
export async function findChromium() {
  if (process.env.CHROMIUM) return existsSync(process.env.CHROMIUM) ? process.env.CHROMIUM : null;
  const { chromium } = await import('@playwright/test');
  return [shell, chromium.executablePath(), ...usualPlaces].find((path) => path && existsSync(path)) ?? null;
}

function hasKoreanFont() {
  const list = spawnSync('fc-list', [':lang=ko', 'family'], { encoding: 'utf8' });
  return list.status === 0 && list.stdout.trim() !== '';
}

/** Continuous integration also gets the shell where another Chromium is there: its time is limited. */
export async function installChromium() {
  if (process.env.CHROMIUM) return;
  const found = await findChromium();
  if (mayInstall()) {
    const isEnough = found === shell || (found !== null && !process.env.CI);
    const missing = [...(isEnough ? [] : [shellPackage]), ...(hasKoreanFont() ? [] : [fontPackage])];
    if (missing.length > 0) aptInstall(missing);
  } else if (!found) spawnSync('npx playwright install chromium', { shell: true, stdio: 'inherit' });
}
