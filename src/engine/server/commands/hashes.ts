// Commands on hashes. Source: t_hash.c; SPEC K15, K16. Errors are in Redis's words.
import { EMPTY_HASH, fieldValue, hashLength, removeField, setFields } from '../keyspace/hash.ts';
import { hashPairs } from '../keyspace/contents.ts';
import type { Pair } from '../keyspace/contents.ts';
import type { Hash } from '../keyspace/value.ts';
import { WRONGTYPE, wrongArity } from '../render.ts';
import { OK, array, bulk, error, integer, long, map } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { propagateChange } from '../replication/stream.ts';
import { addFloats } from './floats.ts';
import { NOT_AN_INTEGER, fitsLong, parseLong } from './integers.ts';
import { parseLongDouble } from './longDouble.ts';
import { command } from './table.ts';
import type { ServerCall, ServerCommand } from './table.ts';
import { readTyped, storeTyped, writeTyped } from './typed.ts';

/** Makes a command that only reads a hash. A missing key counts as an empty hash. */
const reading =
  (answer: (hash: Hash, argv: readonly string[]) => Reply) =>
  (call: ServerCall): Reply => {
    const hash = readTyped(call, call.argv[1] ?? '', 'hash');
    if (hash === 'wrongtype') return WRONGTYPE;
    return answer(hash ?? EMPTY_HASH, call.argv);
  };

const valueOf = (hash: Hash, field = ''): Reply => bulk(fieldValue(hash, field));

interface Change {
  readonly event?: string;
  /** The fields of the hash that have changed. Each counts as one change. */
  readonly fields: readonly string[];
  /** The command that the replicas get, if not the one that came. */
  readonly form?: readonly string[];
}

/** Stores the new hash and propagates the change. */
function store(call: ServerCall, hash: Hash, { event, fields, form }: Change): void {
  storeTyped(call, call.argv[1] ?? '', hash, event, fields);
  propagateChange(call, fields.length, form);
}

/** HSET and HMSET. The first answers how many fields are new, the second only OK. */
function hset(call: ServerCall): Reply {
  const [name = '', key = '', ...rest] = call.argv;
  if (rest.length % 2 === 1) return wrongArity(name.toLowerCase());
  const before = writeTyped(call, key, 'hash');
  if (before === 'wrongtype') return WRONGTYPE;
  const pairs = rest.flatMap((field, i): Pair[] => (i % 2 === 0 ? [[field, rest[i + 1] ?? '']] : []));
  const after = setFields(before ?? EMPTY_HASH, pairs, call.process.server.parameters);
  store(call, after, { event: 'hset', fields: pairs.map(([field]) => field) });
  return name.toLowerCase() === 'hmset' ? OK : integer(hashLength(after) - hashLength(before ?? EMPTY_HASH));
}

function hsetnx(call: ServerCall): Reply {
  const [, key = '', field = '', value = ''] = call.argv;
  const before = writeTyped(call, key, 'hash');
  if (before === 'wrongtype') return WRONGTYPE;
  if (before !== null && fieldValue(before, field) !== null) return integer(0);
  const after = setFields(before ?? EMPTY_HASH, [[field, value]], call.process.server.parameters);
  store(call, after, { event: 'hset', fields: [field] });
  return integer(1);
}

function hdel(call: ServerCall): Reply {
  const [, key = '', ...fields] = call.argv;
  const before = writeTyped(call, key, 'hash');
  if (before === 'wrongtype') return WRONGTYPE;
  if (before === null) return integer(0);
  const removed = [...new Set(fields)].filter((field) => fieldValue(before, field) !== null);
  if (removed.length > 0) store(call, removed.reduce(removeField, before), { fields: removed });
  return integer(removed.length);
}

/** C11. HINCRBY: adds to a field's value, in 64 bits. */
function hincrby(call: ServerCall): Reply {
  const [, key = '', field = '', text = ''] = call.argv;
  const increment = parseLong(text);
  if (increment === null) return NOT_AN_INTEGER;
  const hash = writeTyped(call, key, 'hash');
  if (hash === 'wrongtype') return WRONGTYPE;
  const before = parseLong((hash && fieldValue(hash, field)) ?? '0');
  if (before === null) return error('ERR hash value is not an integer');
  const sum = before + increment;
  if (!fitsLong(sum)) return error('ERR increment or decrement would overflow');
  put(call, hash, [field, String(sum)], { fields: [field] });
  return long(sum);
}

/** K12. HINCRBYFLOAT. The replicas get it as HSET with the sum. */
function hincrbyfloat(call: ServerCall): Reply {
  const [, key = '', field = '', increment = ''] = call.argv;
  if (parseLongDouble(increment) === 'infinity') return error('ERR value is NaN or Infinity');
  if (parseLongDouble(increment) === null) return error('ERR value is not a valid float');
  const hash = writeTyped(call, key, 'hash');
  if (hash === 'wrongtype') return WRONGTYPE;
  const before = (hash && fieldValue(hash, field)) ?? '0';
  const sum = addFloats(before, increment, 'ERR hash value is not a float');
  if (typeof sum !== 'string') return sum;
  const form = ['HSET', key, field, sum];
  put(call, hash, [field, sum], { fields: [field], form });
  return bulk(sum);
}

/** Gives one field a new value. */
function put(call: ServerCall, hash: Hash | null, pair: Pair, change: Change): void {
  store(call, setFields(hash ?? EMPTY_HASH, [pair], call.process.server.parameters), change);
}

const texts = (items: readonly string[]): Reply => array(items.map(bulk));
const fieldsOf = (hash: Hash): string[] => hashPairs(hash).map(([field]) => field);
const valuesOf = (hash: Hash): string[] => hashPairs(hash).map(([, value]) => value);

/** Makes a command that goes through every field, and takes time for each. */
const goingThrough =
  (answer: (hash: Hash) => Reply) =>
  (call: ServerCall): Reply =>
    reading((hash) => {
      call.work += hashLength(hash);
      return answer(hash);
    })(call);

export const hashCommands: readonly ServerCommand[] = [
  command('hset', hset),
  command('hmset', hset),
  command('hsetnx', hsetnx),
  command('hdel', hdel),
  command('hincrby', hincrby),
  command('hincrbyfloat', hincrbyfloat),
  command(
    'hget',
    reading((hash, argv) => valueOf(hash, argv[2])),
  ),
  command(
    'hmget',
    reading((hash, argv) => array(argv.slice(2).map((field) => valueOf(hash, field)))),
  ),
  command(
    'hlen',
    reading((hash) => integer(hashLength(hash))),
  ),
  command(
    'hstrlen',
    reading((hash, argv) => integer(fieldValue(hash, argv[2] ?? '')?.length ?? 0)),
  ),
  command(
    'hexists',
    reading((hash, argv) => integer(fieldValue(hash, argv[2] ?? '') === null ? 0 : 1)),
  ),
  command(
    'hgetall',
    goingThrough((hash) => map(hashPairs(hash).map(([field, value]) => [bulk(field), bulk(value)]))),
  ),
  command(
    'hkeys',
    goingThrough((hash) => texts(fieldsOf(hash))),
  ),
  command(
    'hvals',
    goingThrough((hash) => texts(valuesOf(hash))),
  ),
];
