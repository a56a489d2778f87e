// The present world with one setting changed: only changes with an effect are offered, and a pair of worlds is recognised.
import { expect, test } from 'vitest';
import { parseConfig } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import { varied, variantBetween, variantsOf } from './variants.ts';

const cluster = parseConfig({ masters: 3, replicas: 1 }) as Config;
const alone = parseConfig({ deployment: 'standalone', masters: 1, replicas: 0 }) as Config;

test('a world is offered what is another world', () => {
  expect(variantsOf(cluster)).toContain('noReplicas');
  expect(variantsOf(varied(cluster, 'noReplicas'))).not.toContain('noReplicas');
  expect(variantsOf(varied(cluster, 'noReplicas'))).not.toContain('guarded'); // there is no replica to wait for
  expect(variantsOf(alone)).toEqual(['distant', 'logged']);
});

test('every offered world is one that can run, and is recognised', () => {
  for (const config of [cluster, alone])
    for (const variant of variantsOf(config)) {
      const other = parseConfig({ ...varied(config, variant) }) as Config;
      expect(other).not.toHaveProperty('allowed');
      expect(variantBetween(config, other)).toBe(variant);
    }
  expect(variantBetween(cluster, alone)).toBeNull();
});
