// Commands that list keys, or put one in another place. Source: db.c; SPEC K6, K9.
import { workToCopy } from '../clients/serviceTime.ts';
import { databaseOf, deleteKey, moveKey, putKey } from '../keyspace/changes.ts';
import type { Entry } from '../keyspace/dataset.ts';
import { keyAt, keysIn } from '../keyspace/dataset.ts';
import { notify, notifyReplaced } from '../keyspace/events.ts';
import { unixTimeMs } from '../keyspace/expiry.ts';
import { matchesGlob } from '../keyspace/glob.ts';
import { lookupKeyRead, lookupKeyWrite, present } from '../keyspace/lookup.ts';
import { eachItem, itemsOf } from '../keyspace/sequence.ts';
import { textsOf } from '../longReply.ts';
import { SAME_OBJECT, SYNTAX_ERROR } from '../render.ts';
import { OK, array, bulk, error, integer } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { propagateChange } from '../replication/stream.ts';
import { countMatch } from '../scripts/limits.ts';
import { OUT_OF_RANGE, isDatabase, refusesDatabases } from './databases.ts';
import { readInt } from './integers.ts';
import { commitFound } from './scan.ts';
import { command } from './table.ts';
import type { ServerCall, ServerCommand } from './table.ts';
import { countHidden, isHidden } from '../keyspace/imports.ts';

/** K6. KEYS: lists the keys that match a pattern. The order has no meaning. */
function keys(call: ServerCall): Reply {
  const [, pattern = ''] = call.argv;
  const nowMs = unixTimeMs(call.process.server, call.out.now);
  const { index, expires } = databaseOf(call);
  const over = new Set(itemsOf(expires).flatMap(({ key, value }) => (nowMs > value ? [key] : [])));
  const { dataset } = call.process.server;
  if (dataset.imports)
    eachItem(index, ({ key }) => {
      if (isHidden(dataset, key)) over.add(key);
    });
  call.work += index.length;
  if (pattern === '*' && over.size === 0) return textsOf('array', index, ({ key }) => key);
  const found: Reply[] = [];
  eachItem(index, ({ key }) => {
    countMatch(call, pattern, key);
    if ((pattern === '*' || matchesGlob(pattern, key)) && !over.has(key)) found.push(bulk(key));
  });
  return array(found);
}

const MAX_TRIES = 100; // then all keys seem to have expired, and none may be deleted

/**
 * K6. RANDOMKEY. Every key has the same chance. If the drawn one has expired, it draws again. Source:
 * dbRandomKey.
 */
function randomkey(call: ServerCall): Reply {
  const database = databaseOf(call);
  const { dataset } = call.process.server;
  const hidden = countHidden(dataset);
  for (let tries = 0; keysIn(database) > hidden; tries++) {
    const key = keyAt(database, call.out.random('keys', keysIn(database)));
    if (isHidden(dataset, key)) continue;
    if (tries < MAX_TRIES && present(call, key) === null) continue;
    commitFound(call);
    return bulk(key);
  }
  commitFound(call);
  return bulk(null);
}

const NO_KEY = error('ERR no such key');

/** K9. RENAME and RENAMENX. Source: renameGenericCommand. */
const rename =
  (done: Reply, onlyNew: boolean) =>
  (call: ServerCall): Reply => {
    const [, from = '', to = ''] = call.argv;
    const entry = lookupKeyWrite(call, from);
    if (entry === null) return NO_KEY;
    if (from === to) return onlyNew ? integer(0) : done;
    const other = lookupKeyWrite(call, to);
    if (other !== null && onlyNew) return integer(0);
    deleteKey(call, to);
    moveKey(call, to, entry, databaseOf(call));
    deleteKey(call, from, { to: { db: call.client.db, key: to } });
    notify(call, 'g', 'rename_from', from);
    notify(call, 'g', 'rename_to', to);
    notifyReplaced(call, to, other?.value, entry.value);
    propagateChange(call);
    return done;
  };

interface CopyOptions {
  readonly replace: boolean;
  readonly db: number;
}

/** K9. COPY: copies a key, perhaps into another database. Source: copyCommand. */
function copy(call: ServerCall): Reply {
  const [, from = '', to = ''] = call.argv;
  const options = readCopyOptions(call);
  if ('type' in options) return options;
  const { db } = options;
  if (refusesDatabases(call.process.server, 'copy') && db !== 0)
    return error('ERR Copying to another database is not allowed in cluster mode');
  if (db === call.client.db && from === to) return SAME_OBJECT;
  const entry = lookupKeyRead(call, from);
  if (entry === null) return integer(0);
  const reply = transfer(call, { entry, to, event: 'copy_to', ...options });
  if (reply.type === 'integer' && reply.value === 1) call.work += workToCopy(entry.value);
  return reply;
}

function readCopyOptions({ argv, client, process }: ServerCall): CopyOptions | Reply {
  let replace = false;
  let { db } = client;
  for (let i = 3; i < argv.length; i++) {
    const option = argv[i]?.toUpperCase();
    const value = argv[i + 1];
    if (option === 'REPLACE') replace = true;
    else if (option === 'DB' && value !== undefined) {
      const given = readInt(value);
      if (typeof given !== 'number') return given;
      if (!isDatabase(process.server, given)) return OUT_OF_RANGE;
      db = given;
      i++;
    } else return SYNTAX_ERROR;
  }
  return { replace, db };
}

/** K9. MOVE: moves a key to another database. Source: moveCommand. */
function move(call: ServerCall): Reply {
  const [, key = '', text = ''] = call.argv;
  const { server } = call.process;
  if (refusesDatabases(server, 'move')) return error('ERR MOVE is not allowed in cluster mode');
  const db = readInt(text);
  if (typeof db !== 'number') return db;
  if (!isDatabase(server, db)) return OUT_OF_RANGE;
  if (db === call.client.db) return SAME_OBJECT;
  const entry = lookupKeyWrite(call, key);
  if (entry === null) return integer(0);
  const moved = transfer(call, { entry, to: key, event: 'move_to', db, replace: false });
  if (moved === ONE) deleteKey(call, key, { to: { db, key } });
  return moved;
}

const ONE = integer(1);

/** Puts the same content and expiry in another place. Fails if a key is there that may not be replaced. */
function transfer(
  call: ServerCall,
  given: CopyOptions & { readonly entry: Entry; readonly to: string; readonly event: 'copy_to' | 'move_to' },
): Reply {
  const { entry, to, db, event, replace } = given;
  const target: ServerCall = { ...call, client: { ...call.client, db } };
  const other = lookupKeyWrite(target, to);
  if (other !== null) {
    if (!replace) return integer(0);
    deleteKey(target, to);
  }
  if (event === 'move_to') moveKey(target, to, entry, databaseOf(call));
  else putKey(target, to, entry);
  if (event === 'move_to') notify(call, 'g', 'move_from', to);
  notify(target, 'g', event, to);
  notifyReplaced(target, to, other?.value, entry.value);
  propagateChange(call);
  return ONE;
}

export const keyspaceCommands: readonly ServerCommand[] = [
  command('keys', keys),
  command('randomkey', randomkey),
  command('rename', rename(OK, false)),
  command('renamenx', rename(ONE, true)),
  command('copy', copy),
  command('move', move),
];
