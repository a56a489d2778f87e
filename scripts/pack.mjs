// `npm run package`: makes the package that an install from a git address makes, too. Writes it to `dist`, or into a given folder,
// and prints its path.
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ensureInstalled, root } from './install.mjs';
import { buildPackage } from './package.mjs';

ensureInstalled();
await buildPackage();
const destination = resolve(process.argv[2] ?? join(root, 'dist'));
mkdirSync(destination, { recursive: true });
const packed = spawnSync('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', destination], {
  cwd: root,
  encoding: 'utf8',
  shell: process.platform === 'win32',
});
if (packed.status !== 0) throw new Error(packed.stderr || packed.stdout);
console.log(join(destination, packed.stdout.trim()));
