// Strings that are integers. Source: incrDecrCommand; SPEC C11.
import { storeValue } from '../keyspace/changes.ts';
import { notify } from '../keyspace/events.ts';
import { lookupKeyWrite } from '../keyspace/lookup.ts';
import { WRONGTYPE } from '../render.ts';
import { error, long } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { propagateChange } from '../replication/stream.ts';
import { LLONG_MIN, NOT_AN_INTEGER, fitsLong, parseLong } from './integers.ts';
import { command } from './table.ts';
import type { ServerCall, ServerCommand } from './table.ts';

/** C11. Adds to the integer in a key, for INCR and its relatives. */
function add(call: ServerCall, increment: bigint): Reply {
  const [, key = ''] = call.argv;
  const before = lookupKeyWrite(call, key)?.value ?? '0';
  if (typeof before !== 'string') return WRONGTYPE;
  const value = parseLong(before);
  if (value === null) return NOT_AN_INTEGER;
  const next = value + increment;
  if (!fitsLong(next)) return error('ERR increment or decrement would overflow');
  storeValue(call, key, String(next));
  notify(call, '$', 'incrby', key);
  propagateChange(call);
  return long(next);
}

function incrby(call: ServerCall): Reply {
  const increment = parseLong(call.argv[2] ?? '');
  return increment === null ? NOT_AN_INTEGER : add(call, increment);
}

function decrby(call: ServerCall): Reply {
  const decrement = parseLong(call.argv[2] ?? '');
  if (decrement === null) return NOT_AN_INTEGER;
  return decrement === LLONG_MIN ? error('ERR decrement would overflow') : add(call, -decrement);
}

export const counterCommands: readonly ServerCommand[] = [
  command('incr', (call) => add(call, 1n)),
  command('decr', (call) => add(call, -1n)),
  command('incrby', incrby),
  command('decrby', decrby),
];
