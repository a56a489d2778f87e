// `import { create } from 'hashslot/engine'` in Node. Bundlers for browsers get the built file itself.
// Boundary: names only; built.mjs finds the code, and stepped.ts has the types.
import { load } from './built.mjs';

/** @type {typeof import('./index')} */
const engine = await load(
  'src/api/index.ts',
  () => import(/** @type {string} */ ('../../dist/package/engine.mjs')),
);

export const { create } = engine;
