// Each scenario with a clicker: a rest shows what the scenario promises, it ends, and Page Up takes each press back.
import { expect, test } from 'vitest';
import { clickThrough } from '../../../e2e/judges/picture/clicker';
import type { PresetName } from '../../runs/share/preset';
import { presets } from '../../runs/share/presets';

const failover = [/does not answer/, /agree/, /is the new master.* without service/];

/** In this order. */
const promised: Readonly<Record<PresetName, readonly RegExp[]>> = {
  lab: [],
  alone: [/n1 is dead/, /came back empty/],
  'alone-rdb': [/RDB file.* writes were lost/],
  'alone-aof': [/append-only file. No acknowledged/],
  replicas: [/No replica takes over/, /still use the address/, /n2 is the new master/],
  'stale-reads': [/n3: [1-9]\d* behind/],
  chain: [/n3 and n4 get no new writes/],
  'min-replicas': [/n1 refuses writes/, /back/],
  'catching-up': [
    /cut.*n2: 3 behind/,
    /Partial resync.*n2: 0 behind/,
    /cut.*n2: 8 behind/,
    /Full resync.*n2: 0 behind/,
  ],
  sentinel: failover,
  'split-brain': [/masters at once/, /writes are lost/],
  'split-brain-limited': [/n1 refuses writes/, /writes are lost/],
  'too-few-sentinels': [/cannot replace n1/, /new master/],
  'sentinel-zones': [/Zone 1 is down/, ...failover],
  'three-masters': [
    /does not answer/,
    /agree/,
    /asks for votes/,
    /vote has arrived/,
    /new master.* without service/,
    /n1 is a replica of n4/,
  ],
  'six-masters-two-replicas': failover,
  smallest: [/No replica can replace n1/, /served again/],
  'lagging-replica': [/new master.* writes were lost/],
  partition: [/cut off/, /new master.*at risk/, /writes are lost/],
  zones: [/Zone 1 is down/, ...failover],
  'spare-replica': [/n7 is a replica of n2/, /n7 is the new master/],
  upgrade: [/told to take over/, /cannot read the full copy/, /All keys are served/],
  'hash-tags': [/CROSSSLOT/, /MGET works/],
  reshard: [/with ASK/, /TRYAGAIN/, /Wrong server/],
  'atomic-migration': [/no ASK/, /Wrong server/],
  'too-busy': [/cannot keep up/, /drained/],
  'too-big': [/evicts/, /room for new keys/],
  'scale-out': [/cannot keep up/, /Four masters share/],
  'hot-key': [/One hot key/, /replicas share the load.*drained/],
  grow: [/keeps a copy/, /sentinels now watch/, /cannot keep up/, /on three masters/],
};

test.for(presets.filter(({ name }) => name !== 'lab'))('$name', (preset) => {
  const { forwards, backwards, hasEnded } = clickThrough(preset);
  expect(forwards.join('\n')).toMatch(
    new RegExp(promised[preset.name].map(({ source }) => source).join('.*\n[^]*')),
  );
  expect(hasEnded).toBe(true);
  expect(backwards.toReversed()).toEqual(forwards.slice(0, -1));
});
