// A fixed sample of the swarm. `npm run swarm -- --seeds N` runs more.
import { describe, expect, test } from 'vitest';
import { hashslot } from '../testdata/program';
import { drawFaultPlan } from './drawFaultPlan';

const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1);
const BATCH = 30;

// A failing seed prints its transcript, which `hashslot run` replays.
describe('hashslot swarm: once faults stop, everything recovers', () => {
  test('of the 60 seeds here 40 are clusters, 20 of them with people at work, and 20 are other deployments', () => {
    const plans = SEEDS.map(drawFaultPlan);
    const count = (wanted: string, peopleToo = false): number =>
      plans.filter(
        ({ config: { deployment = 'cluster' }, peopleAtWork }) =>
          deployment === wanted && (peopleAtWork || !peopleToo),
      ).length;
    expect(count('cluster')).toBe(40);
    expect(count('cluster', true)).toBe(20);
    expect(count('sentinel')).toBe(10);
    expect(count('replication')).toBe(5);
    expect(count('standalone')).toBe(5);
  });
  test.for(SEEDS.filter((seed) => seed % BATCH === 1).map((first) => [first, first + BATCH - 1] as const))(
    'seeds %i to %i',
    { timeout: 300_000 },
    async ([first, last]) => {
      const count = last - first + 1;
      const outcome = await hashslot(['swarm', '--from', `${first}`, '--seeds', `${count}`]);
      expect(outcome).toEqual({ code: 0, out: `${count} seeds, 0 failed\n`, err: '' });
    },
  );
  test('seeds 61 to 72, with versions', { timeout: 300_000 }, async () => {
    const outcome = await hashslot(['swarm', '--from', '61', '--seeds', '12']);
    expect(outcome).toEqual({ code: 0, out: '12 seeds, 0 failed\n', err: '' });
  });
  test('seeds 208 and 209, with evictions, streams and bitmaps', { timeout: 300_000 }, async () => {
    const outcome = await hashslot(['swarm', '--from', '208', '--seeds', '2']);
    expect(outcome).toEqual({ code: 0, out: '2 seeds, 0 failed\n', err: '' });
  });
  test(
    'a seed that hangs is named, with the world that it drew, and those after it have their turn',
    { timeout: 60_000 },
    async () => {
      const { code, out } = await hashslot(['swarm', '--from', '5', '--seeds', '2', '--limit', '0']);
      expect(code).toBe(1);
      expect(out).toMatch(/^# seed 5: no end within 0 s of wall time\ncluster masters=\d .*seed=5\nat /m);
      expect(out).toContain('# seed 6: no end');
      expect(out).toContain('2 seeds, 2 failed\n');
    },
  );
});
