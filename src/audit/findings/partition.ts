// The rule about nodes that run and do not reach each other.
// Source: cluster.c 7.0.15: a handshake with a known id updates its address, and gossip tells the others.
import type { Step } from './types';
import type { NodeAddress, Partition } from '../read/topology';
import type { Rule } from './rules';

const meet = ({ ip, port, busPort }: NodeAddress): readonly string[] =>
  ['CLUSTER', 'MEET', ip, port, ...(busPort === null ? [] : [busPort])].map(String);

/** A server's name may be its old address, so the commands name the new one. */
function meetSteps({ cutOff, addresses: [door, ...others] }: Partition): readonly Step[] {
  if (!door) return [];
  if (others.length === 0) return cutOff.map((on) => ({ on, argv: meet(door) }));
  const client = ['redis-cli', '-h', door.ip, '-p', String(door.port)];
  return others.map((other) => ({ on: null, argv: [...client, ...meet(other)] }));
}

export const cutOff: Rule = ({ now, model: { topology } }) =>
  now.rule === 'cutOff' && topology.partition
    ? [{ type: 'cutOff', severity: 'down', servers: now.masters, mend: meetSteps(topology.partition) }]
    : [];
