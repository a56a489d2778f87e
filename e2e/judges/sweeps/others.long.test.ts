// Every other judge: a few fixed seeds before a merge, and new ones each night.
import { isNight, sweep } from '../../../scripts/seeds.ts';
import type { JudgeName } from '../judges.ts';
import { describeSweep } from './describeSweep.ts';

const seeds: Readonly<Record<Exclude<JudgeName, 'claims' | 'forecast' | 'verdicts'>, readonly number[]>> = {
  sequence: sweep(8),
  tiles: sweep(40, 4),
  shards: isNight ? sweep(16) : [7], // a short run with a failover
  load: sweep(100, 3),
  backlog: sweep(100, 6),
  service: sweep(100, 24),
  migrations: sweep(60, 10),
};

for (const name of Object.keys(seeds) as (keyof typeof seeds)[]) describeSweep(name, seeds[name]);
