#!/usr/bin/env node
// The `bin` of the package: starts the built program, or says that there is none.
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = new URL('../../', import.meta.url);
const program = new URL('dist/package/cli.mjs', root);

if (existsSync(program)) await import(program.href);
else {
  const advice = existsSync(new URL('scripts/build.mjs', root))
    ? `Run npm run build in ${fileURLToPath(root)}`
    : `It was packed or installed without running its build script.
Install the file that npm run package makes, or see ${fileURLToPath(new URL('docs/install.md', root))}`;
  process.stderr.write(`hashslot is not built. ${advice}\n`);
  process.exitCode = 1;
}
