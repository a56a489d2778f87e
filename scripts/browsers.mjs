// Installs the browsers of e2e/crossBrowser, as far as this system allows. `node scripts/browsers.mjs` does it by hand.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { aptInstall, mayInstall } from './apt.mjs';
import { root } from './install.mjs';

/** Firefox 115 and geckodriver, which Debian does not have. */
export const condaFolder = join(root, 'node_modules/.cache/firefox-115');

/** Firefox 115 needs the last one. */
const debianPackages = ['firefox-esr', 'webkit2gtk-driver', 'xvfb', 'libdbus-glib-1-2'];

/** @type {(program: string, ...args: string[]) => boolean} */
const succeeds = (program, ...args) => spawnSync(program, args).status === 0;

export function installBrowsers() {
  if (mayInstall() && !succeeds('dpkg', '--status', ...debianPackages)) aptInstall(debianPackages);
  if (process.platform !== 'linux' || existsSync(join(condaFolder, 'bin/geckodriver'))) return;
  if (!succeeds('micromamba', '--version')) return;
  console.log('Installing Firefox 115 and geckodriver …');
  const args = ['create', '-y', '-q', '-p', condaFolder, '-c', 'conda-forge', 'firefox=115', 'geckodriver'];
  spawnSync('micromamba', args, { stdio: ['ignore', 'ignore', 'inherit'] });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) installBrowsers();
