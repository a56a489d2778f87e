import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import { jobs } from '../../engine/actions/ranges.ts';
import { designFaultIn, designFaults, withDesignChoice } from './designChoices.ts';
import { areDesigns, designWorlds } from './designs.ts';

test('each choice is recognized again, and keeps a changed timeout', () => {
  const [sentinel, cluster] = designWorlds({ 'failover-timeout': 9000 });
  for (const app of jobs)
    for (const fault of designFaults) {
      const [world, other] = [withDesignChoice(sentinel, app, fault), withDesignChoice(cluster, app, fault)];
      expect(areDesigns({ world, other })).toBe(true);
      expect(designFaultIn(other.timeline)).toBe(fault);
      expect(world.config['failover-timeout']).toBe(9000);
    }
});

test('in both worlds, the lost zone has the master n1 and a third of the processes', () => {
  for (const world of designWorlds()) {
    const { nodes } = create(withDesignChoice(world, 'none', 'zone').config, world.seed).survey();
    const lost = nodes.filter(({ zone }) => zone === 'z1');
    expect(lost.length * 3).toBe(nodes.length);
    expect(lost.filter(({ role }) => role === 'master').map(({ name }) => name)).toEqual(['n1']);
  }
});
