// Commands on keys of any type. Source: db.c; SPEC C12.
import { deleteKey } from '../keyspace/changes.ts';
import { notify } from '../keyspace/events.ts';
import { lookupKeyQuietly, lookupKeyRead, present } from '../keyspace/lookup.ts';
import { elementCount, typeOf } from '../keyspace/value.ts';
import { integer, simple } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { propagateChange } from '../replication/stream.ts';
import { command } from './table.ts';
import type { ServerCall, ServerCommand } from './table.ts';

/** C60. DEL and UNLINK. DEL frees every element before it answers, UNLINK leaves that to another thread. */
const del =
  (frees: boolean) =>
  (call: ServerCall): Reply => {
    const { argv } = call;
    let deleted = 0;
    for (let i = 1; i < argv.length; i++) {
      const key = argv[i] ?? '';
      const entry = present(call, key);
      if (entry === null || !deleteKey(call, key)) continue;
      deleted += 1;
      notify(call, 'g', 'del', key);
      if (frees) call.work += elementCount(entry.value);
    }
    if (deleted > 0) propagateChange(call, deleted);
    return integer(deleted);
  };

const exists = (call: ServerCall): Reply =>
  integer(call.argv.slice(1).filter((key) => lookupKeyQuietly(call, key) !== null).length);

const touch = (call: ServerCall): Reply =>
  integer(call.argv.slice(1).filter((key) => lookupKeyRead(call, key) !== null).length);

function type(call: ServerCall): Reply {
  const entry = lookupKeyQuietly(call, call.argv[1] ?? '');
  return simple(entry === null ? 'none' : typeOf(entry.value));
}

export const keyCommands: readonly ServerCommand[] = [
  command('del', del(true)),
  command('unlink', del(false)),
  command('exists', exists),
  command('touch', touch),
  command('type', type),
];
