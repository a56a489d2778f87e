// The solutions of the shop pass under many seeds, and no small design passes that lacks what its level teaches.
import { expect, test } from 'vitest';
import { sweep } from '../../../scripts/seeds.ts';
import { missIn, shopLevels } from './shopLevels.ts';
import { smallDesigns } from './smallDesigns.ts';
import type { Shape } from './smallDesigns.ts';

const TIMEOUT_MS = 3_600_000;

test.for(shopLevels.map((level, index) => ({ ...level, number: index + 1 })))(
  'the solution of $name passes under twenty seeds',
  { timeout: TIMEOUT_MS },
  ({ number, solution }) => {
    const misses = sweep(20, 20).map((seed) => ({ seed, miss: missIn(number, { ...solution, seed }) }));
    expect(misses.filter(({ miss }) => miss !== null)).toEqual([]);
  },
);

const zonesOf = (pieces: string): number => new Set(pieces).size;

/** A replica outside the master's zone, and a majority of the sentinels too. */
const failsOver = ({ masters, replicas, sentinels }: Shape): boolean =>
  replicas.replaceAll(masters, '') !== '' && 2 * sentinels.replaceAll(masters, '').length > sentinels.length;

const lessons: readonly ((shape: Shape) => boolean)[] = [
  ({ hasLog, hasGuard }) => hasLog && !hasGuard,
  (shape) => failsOver(shape) && !shape.hasGuard,
  (shape) => failsOver(shape) && shape.hasGuard && shape.replicas.length === 2,
  ({ masters, replicas, hasGuard }) => zonesOf(masters) === 3 && replicas.length === 3 && !hasGuard,
];

test.for([1, 2, 3, 4])(
  'each small design that passes level %i has learnt its lesson',
  { timeout: TIMEOUT_MS },
  (level) => {
    const passing = smallDesigns(level).filter(({ design }) => missIn(level, design) === null);
    expect(passing.length).toBeGreaterThan(0);
    expect(passing.map(({ shape }) => shape).filter((shape) => !lessons[level - 1]?.(shape))).toEqual([]);
  },
);
