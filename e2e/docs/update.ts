// `npm run docs`: rewrites the generated regions of the manual, and the README's figures. The other pictures come from e2e/browser/site/guide.spec.ts.
import { readFileSync, writeFileSync } from 'node:fs';
import '../../src/node/fromSources.ts';
import { fillRegions } from './markdown.ts';

const { pages } = await import('./pages.ts');
const { drawFigure, readmeFigures } = await import('./readmeFigure.ts');

for (const [path, regions] of Object.entries(pages)) {
  const before = readFileSync(path, 'utf8');
  const after = fillRegions(before, regions);
  if (after !== before) writeFileSync(path, after);
  process.stdout.write(`${path}: ${after === before ? 'up to date' : 'updated'}\n`);
}

for (const figure of readmeFigures) await drawFigure(figure);
