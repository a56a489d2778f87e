// The README's figure is what the command makes today.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../src/node/cli/testdata/program.ts';
import { FIGURE, readmeFigure } from './readmeFigure.ts';

const out = join(tempFolder(), 'failover.svg');

test('the figure of the README is up to date (npm run docs), and small', async () => {
  await readmeFigure(out);
  const made = readFileSync(out, 'utf8');
  expect(made === readFileSync(FIGURE, 'utf8')).toBe(true);
  expect(made.length).toBeLessThan(250_000);
  expect(readFileSync('README.md', 'utf8')).toContain(`](${FIGURE})`);
  expect(readFileSync('docs/editor.md', 'utf8')).toContain(
    readFileSync('docs/pictures/failover.txt', 'utf8'),
  );
});
