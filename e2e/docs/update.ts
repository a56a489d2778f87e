// `npm run docs`: rewrites the generated regions of the manual. The pictures come from e2e/browser/guide.spec.ts.
import { readFileSync, writeFileSync } from 'node:fs';
import { fillRegions } from './markdown';
import { pages } from './pages';

for (const [path, regions] of Object.entries(pages)) {
  const before = readFileSync(path, 'utf8');
  const after = fillRegions(before, regions);
  if (after !== before) writeFileSync(path, after);
  process.stdout.write(`${path}: ${after === before ? 'up to date' : 'updated'}\n`);
}
