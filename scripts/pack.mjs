// `npm run package`: `npm pack` into dist/ or a given folder, also where npm is set to ignore scripts. Prints the path of the file.
import { execSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from './install.mjs';

const destination = resolve(process.argv[2] ?? join(root, 'dist'));
mkdirSync(destination, { recursive: true });
const env = { ...process.env, npm_config_pack_destination: destination }; // needs no quoting in any shell
const name = execSync('npm pack --silent --ignore-scripts=false', { cwd: root, env, encoding: 'utf8' });
console.log(join(destination, name.trim()));
