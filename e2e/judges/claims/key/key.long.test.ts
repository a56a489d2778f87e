// A share of the random runs that follow a key. `npm run judge -- claims --only key` runs more.
import { expect, test } from 'vitest';
import { checkClaims } from '../../checkClaims';
import { keyRun } from '../../keyRun';
import { keyJudge } from '.';

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 400_002, 400_009])(
  'nothing false is said of the key in the run of seed %i',
  (seed) => {
    expect(checkClaims(keyRun(seed), [keyJudge])).toEqual([]);
  },
);
