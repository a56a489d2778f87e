// `import { serve } from 'hashslot/bridge'`. Boundary: names only; built.mjs finds the code, and bridge/served.ts has the types.
import { load } from './built.mjs';

/** @type {typeof import('../node/bridge/index')} */
const bridge = await load(
  'src/node/bridge/index.ts',
  () => import(/** @type {string} */ ('../../dist/package/bridge.mjs')),
);

export const { serve, startBridge, worldOf, WrongWorld } = bridge;
