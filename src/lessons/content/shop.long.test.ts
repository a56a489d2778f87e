// The levels of the shop are passed by their solutions, and not by designs that are nearly right.
// shop.nightly.test.ts tries more seeds, and all small designs.
import { expect, test } from 'vitest';
import { builtInLesson } from '../builtIn.ts';
import { startOf } from '../play/levelDesigns.ts';
import { missIn, shopLevels } from './shopLevels.ts';

const levels = shopLevels.map((level, index) => ({ ...level, number: index + 1 }));

test.for(levels)('the solution of $name passes under its seed and two more', ({ number, solution }) => {
  for (const seed of [solution.seed, 1, 2])
    expect(missIn(number, { ...solution, seed }), `seed ${seed}`).toBeNull();
});

test.for(levels)('$name is not passed by its start', ({ number, name, start }) => {
  expect(missIn(number, start)).toMatch(new RegExp(`^${name} `));
});

const LOG = 'appendonly=yes zones=3';
const GUARD = 'min-replicas-to-write=1 min-replicas-max-lag=2';
const SENTINEL = `sentinel ${LOG} down-after-milliseconds=3000`;

test.for([
  [1, 'standalone', 'crash lost = 0'],
  [1, `standalone ${LOG} ${GUARD}`, 'failsBeforeFault'],
  [1, `replication ${LOG}`, 'servers <= 1'],
  [2, 'standalone save=""', 'power lost = 0'],
  [2, 'standalone', 'power lost = 0'],
  [2, `standalone ${LOG} appendfsync=always`, 'power failed <= 150'],
  [2, `replication ${LOG} appendfsync=always`, 'power failed <= 150'],
  [2, `sentinel ${LOG} replicas=1`, 'power failed <= 150'],
  [2, `sentinel ${LOG} replicas=1 down-after-milliseconds=500`, 'crash lost = 0'],
  [2, 'sentinel appendonly=yes zones=2 replicas=1 down-after-milliseconds=3000', 'power lost = 0'],
  [3, `${SENTINEL} replicas=2`, 'split lost <= 100'],
  [3, `${SENTINEL} replicas=1 ${GUARD}`, 'power failed <= 150'],
  [4, `cluster ${LOG} replicas=0 cluster-node-timeout=3000`, 'power lost = 0'],
  [4, `cluster ${LOG} replicas=1 cluster-node-timeout=3000 ${GUARD}`, 'power failed <= 150'],
] as const)('level %i is not passed by %s', ([level, text, miss]) => {
  expect(missIn(level, startOf([`${text} seed=7`]))).toBe(miss);
});

test.for(['z1', 'z2', 'z3'])('level 3 is not passed by a single sentinel in %s without the guard', (zone) => {
  const design = startOf([
    'sentinel appendonly=yes down-after-milliseconds=3000 quorum=1 seed=7',
    'server n1 zone=z1',
    'server n2 zone=z2 master=n1',
    `server s1 zone=${zone}`,
  ]);
  expect(missIn(3, design)).toBe(zone === 'z1' ? 'power lost = 0' : 'split lost <= 100');
});

test.for(['en', 'ko'] as const)(
  'no explanation counts the pieces, since many designs pass: %s',
  (language) => {
    const explanations = builtInLesson(language, 'shop').parts.map(({ steps }) => steps[0]?.because);
    expect(JSON.stringify(explanations)).not.toMatch(
      /majority|sentinels|six|second replica|과반수|\d대|두 번째/,
    );
  },
);
