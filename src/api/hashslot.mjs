#!/usr/bin/env node
// The program `hashslot` of an installed package. Boundary: built.mjs finds the code, and cli/main.ts is the program.
import { load, NotBuilt } from './built.mjs';

try {
  await load('src/node/cli/main.ts', () => import(/** @type {string} */ ('../../dist/package/cli.mjs')));
} catch (error) {
  if (!(error instanceof NotBuilt)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
