// Random designs as text, and their mirror images. Boundary: imports nothing of src/design.
import type { Chance } from '../../../src/node/cli/swarm/faults.ts';
import { oneOf } from '../runs/randomWorld.ts';

export interface Member {
  readonly name: string;
  readonly zone: string;
  /** The rest of its line. */
  readonly words?: string;
  readonly master?: string;
}

export interface Sketch {
  /** The first line of its transcript. */
  readonly head: string;
  readonly servers: readonly Member[];
  /** The zones of s1, s2 … */
  readonly sentinels: readonly string[];
}

const ZONES = ['z1', 'z2', 'z3'] as const;
const SLOTS = 16_384;
const deployments = ['sentinel', 'cluster', 'replication', 'sentinel', 'cluster', 'standalone'] as const;

export function drawSketch(seed: number, chance: Chance): Sketch {
  const deployment = deployments[seed % deployments.length];
  const isCluster = deployment === 'cluster';
  const count = isCluster ? oneOf(chance, [2, 3, 3]) : 1;
  const masters = Array.from({ length: count }, (_, index): Member => {
    const [first, next] = [index, index + 1].map((part) => Math.floor((part * SLOTS) / count));
    const zone = chance(3) === 0 ? oneOf(chance, ZONES) : `z${index + 1}`;
    return { name: `m${index + 1}`, zone, words: isCluster ? `slots=${first}-${(next ?? 0) - 1}` : '' };
  });
  const each = deployment === 'standalone' ? 0 : isCluster ? oneOf(chance, [0, 1, 1, 1]) : 1 + chance(2);
  const replicas = masters.flatMap(({ name, zone }) =>
    Array.from({ length: each }, (_, index) => ({
      name: `${name}-${index + 1}`,
      zone: oneOf(chance, chance(4) === 0 ? ZONES : ZONES.filter((other) => other !== zone)),
      master: name,
    })),
  );
  const sentinels =
    deployment === 'sentinel' ? oneOf(chance, [ZONES, ZONES, ['z2'], ['z1', 'z1', 'z3'], ['z3', 'z2']]) : [];
  const timeout = oneOf(chance, [2000, 3000, 5000, 30_000]);
  const head = [
    `${deployment} seed=${seed}`,
    oneOf(chance, ['appendonly=yes', 'appendonly=yes', 'save=no', '']),
    isCluster && `cluster-node-timeout=${timeout} order-lists=${oneOf(chance, ['each', 'each', 'one'])}`,
    sentinels.length > 0 && `down-after-milliseconds=${timeout} quorum=${(sentinels.length >> 1) + 1}`,
    each > 0 && chance(3) === 0 && 'min-replicas-to-write=1 min-replicas-max-lag=2',
  ];
  return { head: head.filter(Boolean).join(' '), servers: [...masters, ...replicas], sentinels };
}

/** Returns the same design with other zones and names, and with its servers and sentinels in another order. */
export function mirrorOf({ head, servers, sentinels }: Sketch, chance: Chance): Sketch {
  const zones = oneOf(chance, [
    ['z3', 'z2', 'z1'],
    ['z2', 'z3', 'z1'],
    ['z3', 'z1', 'z2'],
  ]);
  const zoneFor = (zone: string): string => zones[ZONES.findIndex((one) => one === zone)] ?? zone;
  const nameFor = (name: string): string =>
    `n${servers.length - servers.findIndex((one) => one.name === name)}`;
  const mirrored = servers.toReversed().map(({ name, zone, words, master }) => ({
    name: nameFor(name),
    zone: zoneFor(zone),
    words,
    master: master && nameFor(master),
  }));
  return {
    head,
    servers: [...mirrored.filter(({ master }) => !master), ...mirrored.filter(({ master }) => master)],
    sentinels: sentinels.toReversed().map(zoneFor),
  };
}

export const printSketch = ({ head, servers, sentinels }: Sketch, settings = ''): string =>
  [
    `${head} ${settings}`,
    ...servers.map(
      ({ name, zone, words = '', master }) =>
        `server ${name} zone=${zone} ${master ? `master=${master}` : words}`,
    ),
    ...sentinels.map((zone, index) => `server s${index + 1} zone=${zone}`),
  ].join('\n');
