// Strings that are floating-point numbers. Source: incrbyfloatCommand; SPEC K12.
import { storeValue } from '../keyspace/changes.ts';
import { notify } from '../keyspace/events.ts';
import { lookupKeyWrite } from '../keyspace/lookup.ts';
import { WRONGTYPE } from '../render.ts';
import { bulk, error } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { propagateChange } from '../replication/stream.ts';
import { addLongDoubles, parseLongDouble, printLongDouble } from './longDouble.ts';
import { command } from './table.ts';
import type { ServerCall, ServerCommand } from './table.ts';

/** K12. The sum as it is printed, or an error. `what` says in the error which value is no number. */
export function addFloats(value: string, increment: string, what: string): string | Reply {
  const before = parseLongDouble(value);
  if (before === null) return error(what);
  const given = parseLongDouble(increment);
  if (given === null) return error(NOT_A_FLOAT);
  const sum = before === 'infinity' || given === 'infinity' ? null : addLongDoubles(before, given);
  return sum === null ? error('ERR increment would produce NaN or Infinity') : printLongDouble(sum);
}

const NOT_A_FLOAT = 'ERR value is not a valid float';

function incrbyfloat(call: ServerCall): Reply {
  const [, key = '', increment = ''] = call.argv;
  const before = lookupKeyWrite(call, key)?.value ?? '0';
  if (typeof before !== 'string') return WRONGTYPE;
  const sum = addFloats(before, increment, NOT_A_FLOAT);
  if (typeof sum !== 'string') return sum;
  storeValue(call, key, sum, 'embstr');
  notify(call, '$', 'incrbyfloat', key);
  propagateChange(call, 1, ['SET', key, sum, 'KEEPTTL']);
  return bulk(sum);
}

export const floatCommands: readonly ServerCommand[] = [command('incrbyfloat', incrbyfloat)];
