// The arguments of `hashslot study`. Boundary: reads them and refuses what does not fit together. A word may hold a password, so
// messages quote only what cannot be one.
import { availableParallelism } from 'node:os';
import { MAX_SEED } from '../../../engine/config.ts';
import { connectionOptions, isAddress } from '../../../audit/cli/live/place.ts';
import { expectFiles, isGiven, parseCount, UsageError } from '../options.ts';
import type { Arguments } from '../options.ts';
import { parseLimit } from './limit.ts';
import { MAX_STUDY_RUNS, MAX_STUDY_SHARDS } from './plan.ts';
import type { Limit, Shard } from './plan.ts';

export interface StudyOptions {
  readonly args: Arguments;
  readonly runs: number;
  readonly firstSeed: number;
  readonly threads: number;
  readonly shard: Shard | null;
  readonly limits: readonly Limit[];
  readonly print: 'table' | 'json' | 'csv';
}

const RUNS = 1000;

export function readOptions(args: Arguments): StudyOptions {
  const count = (name: string, usual: number, range: { min: number; max: number }): number =>
    parseCount(name, args.values.get(name) ?? String(usual), range);
  const runs = count('runs', RUNS, { min: 1, max: MAX_STUDY_RUNS });
  const firstSeed = count('from-seed', 1, { min: 0, max: MAX_SEED - runs + 1 });
  refuseTogether(args);
  return {
    args,
    runs,
    firstSeed,
    threads: count('threads', availableParallelism(), { min: 1, max: 1000 }),
    shard: shardOf(args.values.get('shard') ?? null),
    limits: (args.lists.get('fail') ?? []).map(parseLimit),
    print: args.flags.has('json') ? 'json' : args.flags.has('csv') ? 'csv' : 'table',
  };
}

const together: readonly (readonly [one: string, other: string, why: string])[] = [
  ['json', 'csv', ''],
  ['shard', 'csv', '; a shard prints JSON lines'],
  ['shard', 'fail', '; give it to --merge'],
  ['shard', 'report', '; give it to --merge'],
  ...['from', 'vary', 'runs', 'from-seed', 'keep', 'shard', 'lose'].map(
    (name) => ['merge', name, '; the files say what was studied'] as const,
  ),
];

function refuseTogether(args: Arguments): void {
  const { files } = args;
  const has = (name: string): boolean => isGiven(args, name);
  for (const [one, other, why] of together)
    if (has(one) && has(other)) throw new UsageError(`--${one} and --${other} cannot be used together${why}`);
  for (const name of ['lose', 'fault', 'assume', 'zones', ...connectionOptions])
    if (has(name) && !has('from')) throw new UsageError(`--${name} needs --from`);
  if (files.some(isAddress)) throw new UsageError('the address of a server needs --from in front of it');
  if (has('merge')) return;
  if (!has('from')) expectFiles(files, 1);
  else if (files.length > 0) throw new UsageError('study takes either a FILE or --from');
}

function shardOf(text: string | null): Shard | null {
  if (text === null) return null;
  const [, index = '', count = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? [];
  const shard = { index: Number(index), count: Number(count) };
  if (
    index === '' ||
    shard.count < 1 ||
    shard.count > MAX_STUDY_SHARDS ||
    shard.index < 1 ||
    shard.index > shard.count
  )
    throw new UsageError(`--shard takes 1/N to N/N, such as 3/16; not ${text}`);
  return shard;
}
