// `npm run build`: the site in dist/, the self-contained pages in dist/single/, and the npm package in dist/package/.
import { ensureInstalled } from './install.mjs';
import { buildPackage } from './package.mjs';
import { buildSingleFiles } from './site.mjs';

ensureInstalled();
await buildPackage();
await buildSingleFiles();
