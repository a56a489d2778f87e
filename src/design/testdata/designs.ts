// Designs for tests, as people write or paste them.
import { describeMistake, isMistake } from '../../runs/transcript/index.ts';
import type { Design } from '../design.ts';
import { parseDesign, printDesign } from '../text.ts';
import { configOf, worldOf } from '../world.ts';

export const texts = {
  alone: 'standalone',
  replication: 'replication replicas=2 save=no seed=3',
  sentinel: 'sentinel replicas=1 sentinels=5 quorum=2 down-after-milliseconds=3000 zones=2',
  patient: 'sentinel down-after-milliseconds=3600000',
  cluster: 'cluster masters=3 replicas=2 order-lists=one appendonly=yes',
  spares: 'cluster masters=3 replicas=0 spares=2',
  unformed: 'cluster masters=3 replicas=0 formed=no',
  chain: `replication
server a 10.0.0.1:6379 zone=east
server b 10.0.0.2:6379 zone=west master=a
server c 10.0.0.3:6379 zone=west master=b replica-priority=0`,
  unlistedSentinels: `sentinel
server a 10.0.0.1:6379
server b 10.0.0.2:6379 master=a`,
  pasted: `cluster cluster-node-timeout=15000
server cache-0 10.0.1.1:6379 epoch=7 slots=0-99,9000-16383 zone=eu-1a appendonly=yes
server cache-1 10.0.2.1:6379 epoch=2 slots=100-8999 zone=eu-1b version=valkey-9.1
server cache-2 10.0.1.2:6379 master=cache-0 zone=eu-1a
server n1 10.0.3.1:6379 master=cache-0 zone=eu-1c`,
} as const;

export function designIn(text: string): Design {
  const parsed = parseDesign(text);
  if (isMistake(parsed)) throw new Error(`${describeMistake(parsed)}\n${text}`);
  return parsed.design;
}

export function textOf(design: Design): string {
  const world = worldOf(design);
  if (!world) throw new Error(`it cannot run: ${JSON.stringify(configOf(design))}`);
  return printDesign(world);
}
