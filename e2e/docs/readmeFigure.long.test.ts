// The README's figures are what the command makes today.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../src/node/cli/testdata/program.ts';
import { drawFigure, readmeFigures } from './readmeFigure.ts';

const out = join(tempFolder(), 'figure.svg');

test.each(readmeFigures)('$path is up to date (npm run docs), and small', async (figure) => {
  const { path, quotedIn } = figure;
  await drawFigure(figure, out);
  const made = readFileSync(out, 'utf8');
  expect(made === readFileSync(`${path}.svg`, 'utf8')).toBe(true);
  expect(made.length).toBeLessThan(250_000);
  expect(readFileSync('README.md', 'utf8')).toContain(`](${path}.svg)`);
  expect(readFileSync(quotedIn, 'utf8')).toContain(readFileSync(`${path}.txt`, 'utf8'));
});
