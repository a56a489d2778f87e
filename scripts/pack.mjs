// `npm run package`: builds the package, packs it into dist/ or a given folder, and prints the path of the file.
// For the tests, `--no-build` packs the last build.
import { execFileSync, execSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from './install.mjs';

const { values, positionals } = parseArgs({
  options: { 'no-build': { type: 'boolean' } },
  allowPositionals: true,
});
const destination = resolve(positionals[0] ?? join(root, 'dist'));

/**
 * Runs `npm pack` in a folder, and returns its report.
 * @param {string} cwd
 * @returns {{ filename: string, files: { path: string }[] }}
 */
function pack(cwd, flags = '') {
  const env = { ...process.env, npm_config_pack_destination: destination }; // needs no quoting in any shell
  const report = execSync(`npm pack --silent --json --ignore-scripts ${flags}`, {
    cwd,
    env,
    encoding: 'utf8',
  });
  return Object.values(JSON.parse(report))[0]; // a list in npm 11, an object in npm 12
}

if (!values['no-build'])
  execFileSync(process.execPath, [join(root, 'scripts/prepare.mjs')], { cwd: root, stdio: ['ignore', 2, 2] });
mkdirSync(destination, { recursive: true });

// An install from git needs `prepare`. In a packed file, npm would ask the user to approve it, so a copy without scripts is packed.
using copy = mkdtempDisposableSync(join(tmpdir(), 'hashslot-pack-'));
for (const { path } of pack(root, '--dry-run').files) cpSync(join(root, path), join(copy.path, path));
const { scripts: _, ...manifest } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
writeFileSync(join(copy.path, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
const { rewritePackedDocs } = await import('./packedDocs.ts'); // its libraries may have been installed just now
rewritePackedDocs(copy.path);
console.log(join(destination, pack(copy.path).filename));
