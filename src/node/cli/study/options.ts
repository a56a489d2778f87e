// The arguments of `hashslot study`. Boundary: reads them and refuses what does not fit together. A word may hold a password, so
// messages quote only what cannot be one.
import { availableParallelism } from 'node:os';
import { MAX_SEED } from '../../../engine/config';
import { parseCount, UsageError } from '../options';
import { parseLimit } from './limit';
import type { Limit, Shard } from './plan';

const flags: readonly string[] = ['json', 'csv', 'merge', 'tls', 'insecure'];
const values: readonly string[] =
  'runs from-seed from lose zones threads keep shard pass user cacert encoding vary fail report'.split(' ');
const repeated: readonly string[] = ['vary', 'fail'];

export interface Arguments {
  readonly files: readonly string[];
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, readonly string[]>;
}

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
const MOST_RUNS = 1_000_000;
const MOST_SHARDS = 10_000;

export const valueOf = ({ values: all }: Arguments, name: string): string | null =>
  all.get(name)?.[0] ?? null;

export function readOptions(argv: readonly string[]): StudyOptions {
  const args = split(argv);
  const count = (name: string, usual: number, range: { min: number; max: number }): number =>
    parseCount(name, valueOf(args, name) ?? String(usual), range);
  const runs = count('runs', RUNS, { min: 1, max: MOST_RUNS });
  const firstSeed = count('from-seed', 1, { min: 0, max: MAX_SEED - runs + 1 });
  refuseTogether(args);
  return {
    args,
    runs,
    firstSeed,
    threads: count('threads', availableParallelism(), { min: 1, max: 1000 }),
    shard: shardOf(valueOf(args, 'shard')),
    limits: (args.values.get('fail') ?? []).map(parseLimit),
    print: args.flags.has('json') ? 'json' : args.flags.has('csv') ? 'csv' : 'table',
  };
}

function split(argv: readonly string[]): Arguments {
  const files: string[] = [];
  const found = { flags: new Set<string>(), values: new Map<string, string[]>() };
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? '';
    if (word === '-' || !word.startsWith('-')) {
      files.push(word);
      continue;
    }
    const [, name = '', written] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (flags.includes(name) && written === undefined) found.flags.add(name);
    else if (values.includes(name)) {
      const value = written ?? argv[++i];
      if (value === undefined) throw new UsageError(`--${name} needs a value`);
      const before = found.values.get(name) ?? [];
      if (before.length > 0 && !repeated.includes(name)) throw new UsageError(`--${name} is given twice`);
      found.values.set(name, [...before, value]);
    } else throw new UsageError(`there is no option ${word.split('=', 1)[0]}; see hashslot --help`);
  }
  return { files, ...found };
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

function refuseTogether({ files, flags: set, values: all }: Arguments): void {
  const has = (name: string): boolean => set.has(name) || all.has(name);
  for (const [one, other, why] of together)
    if (has(one) && has(other)) throw new UsageError(`--${one} and --${other} cannot be used together${why}`);
  for (const name of ['lose', 'zones', 'pass', 'user', 'cacert', 'tls', 'insecure'])
    if (has(name) && !has('from')) throw new UsageError(`--${name} needs --from`);
  if (has('merge')) return;
  if (files.some((file) => /^rediss?:/i.test(file)))
    throw new UsageError('the address of a server needs --from in front of it');
  const wanted = has('from') ? 0 : 1;
  if (files.length < wanted) throw new UsageError('a FILE is missing; see hashslot --help');
  if (files.length > wanted)
    throw new UsageError(
      has('from') ? 'study takes either a FILE or --from' : `${files[1]} is one argument too many`,
    );
}

function shardOf(text: string | null): Shard | null {
  if (text === null) return null;
  const [, index = '', count = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? [];
  const shard = { index: Number(index), count: Number(count) };
  if (
    index === '' ||
    shard.count < 1 ||
    shard.count > MOST_SHARDS ||
    shard.index < 1 ||
    shard.index > shard.count
  )
    throw new UsageError(`--shard takes 1/N to N/N, such as 3/16; not ${text}`);
  return shard;
}
