// Installs the browsers of e2e/crossBrowser, as far as this system allows.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { aptInstall, mayInstall } from './apt.mjs';

/** Firefox 115 and geckodriver, which Debian does not have. */
export const condaFolder = join(homedir(), '.cache/hashslot/firefox-115');

/** @type {(program: string, ...args: string[]) => boolean} */
const succeeds = (program, ...args) => spawnSync(program, args).status === 0;

/** @param {{ all: boolean }} options without `all`, only Firefox */
export function installBrowsers({ all }) {
  // Firefox 115 needs the second one.
  const packages = ['firefox-esr', 'libdbus-glib-1-2', ...(all ? ['webkit2gtk-driver', 'xvfb'] : [])];
  if (mayInstall() && !succeeds('dpkg', '--status', ...packages)) aptInstall(packages);
  if (process.platform !== 'linux' || existsSync(join(condaFolder, 'bin/geckodriver'))) return;
  if (!succeeds('micromamba', '--version')) return;
  console.log('Installing Firefox 115 and geckodriver …');
  const args = ['create', '-y', '-q', '-p', condaFolder, '-c', 'conda-forge', 'firefox=115', 'geckodriver'];
  spawnSync('micromamba', args, { stdio: ['ignore', 'ignore', 'inherit'] });
}
