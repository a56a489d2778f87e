// No mend makes something else worse: in clusters of any shape, its commands are carried out, and the cluster is read again.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findingsOf } from './findings';
import type { Finding, Step } from './findings';
import { cluster, master, replica, stepText } from './testdata/findingsSample';
import type { Topology } from './topology';
import type { Zones } from './zones';

/** What CLUSTER REPLICATE and CLUSTER FAILOVER do to the table of nodes. */
function carryOut(reported: Topology, { on, argv }: Step): Topology {
  const server = reported.servers.find(({ name }) => name === on);
  const target = reported.servers.find(({ id }) => id === argv[2]);
  if (!server) return reported;
  if (argv[1] === 'REPLICATE') {
    expect(target?.role).toBe('master');
    expect(server.slots).toEqual([]);
    const moved = replica(server.name, target?.name ?? null);
    return { ...reported, servers: reported.servers.map((one) => (one === server ? moved : one)) };
  }
  const old = reported.servers.find(({ name }) => name === server.master);
  const servers = reported.servers.map((one) => {
    if (one === server) return master(one.name, old?.slots);
    if (one === old) return replica(one.name, server.name);
    return one.master === old?.name ? replica(one.name, server.name) : one;
  });
  return { ...reported, servers };
}

/** The masters in trouble, of each sort. A replica in the same zone is better than none. */
function troubles(found: readonly Finding[]): readonly string[] {
  return found.flatMap((one) => {
    if (one.type === 'noReplica') return one.masters.flatMap((name) => [`none ${name}`, `near ${name}`]);
    if (one.type === 'sameZone') return one.shards.map((shard) => `near ${shard.master}`);
    return one.severity === 'hint' ? [] : [one.type];
  });
}

const shapes = fc.record({
  masters: fc.integer({ min: 3, max: 6 }),
  replicas: fc.array(fc.nat(), { maxLength: 9 }),
  empty: fc.nat(2),
  zones: fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 18, maxLength: 18 }),
});

function build({
  masters,
  replicas,
  empty,
  zones,
}: typeof shapes extends fc.Arbitrary<infer S> ? S : never): {
  readonly reported: Topology;
  readonly zones: Zones;
} {
  const edge = (n: number): number => Math.floor((n * 16384) / masters);
  const servers = [
    ...Array.from({ length: masters }, (_, n) => master(`m${n}`, [[edge(n), edge(n + 1) - 1]])),
    ...replicas.map((of, n) => replica(`r${n}`, `m${of % masters}`)),
    ...Array.from({ length: empty }, (_, n) => master(`e${n}`)),
  ];
  return {
    reported: cluster(...servers),
    zones: Object.fromEntries(servers.map(({ name }, n) => [name, zones[n] ?? 'a'])),
  };
}

test('a mend removes trouble and adds none', () => {
  fc.assert(
    fc.property(shapes, (shape) => {
      const { reported, zones } = build(shape);
      const before = findingsOf(reported, zones);
      for (const { type, mend } of before.filter((one) => one.mend.length > 0)) {
        const after = findingsOf(mend.reduce(carryOut, reported), zones);
        const added = troubles(after).filter((one) => !troubles(before).includes(one));
        expect(added, `${type}: ${mend.map(stepText).join(', ')}`).toEqual([]);
        if (['noReplica', 'sameZone', 'zoneMajority'].includes(type))
          expect(troubles(after).length).toBeLessThan(troubles(before).length);
      }
    }),
    { seed: 7, numRuns: 300 },
  );
});
