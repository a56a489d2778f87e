// The content and the size of an RDB file. Source: SPEC D1; rdbSave, rdbSaveInfoAuxFields, rdbPopulateSaveInfo.
// Boundary: no bytes are written; the size is that of a file without compression.
import { optional } from '../../kernel/optional.ts';
import { findEntry, freezeDataset, keysIn } from '../keyspace/dataset.ts';
import type { Database, Dataset } from '../keyspace/dataset.ts';
import { lengthBytes, stringBytes } from '../keyspace/fileBytes.ts';
import { itemsOf } from '../keyspace/sequence.ts';
import type { objectBytes } from '../payload/size.ts';
import type { ServerState } from '../state.ts';
import { PLAIN_COMMANDS } from './shapes.ts';
import type { Extent, Mark, RdbFile, SavedHistory } from './shapes.ts';
import { traitsOf } from '../../versions/index.ts';
import type { Traits } from '../../versions/index.ts';

/** D1. The data set at this instant, as a forked child sees it. */
export function takeRdb(server: ServerState, history: SavedHistory | null): RdbFile {
  const dataset = freezeDataset(server.dataset);
  return {
    immutable: true,
    format: traitsOf(server).rdbFormat,
    dataset,
    keys: countKeys(dataset),
    bytes: rdbBytes(traitsOf(server), dataset, history),
    history,
    ...(server.openSlots && { openSlots: server.openSlots }),
    aside: extentOf(server),
  };
}

/** Returns the base for an append-only file, which says nothing about replication. */
export function takeBase(server: ServerState): RdbFile {
  const file = takeRdb(server, null);
  return server.parameters['aof-use-rdb-preamble'] ? file : { ...file, format: PLAIN_COMMANDS };
}

/**
 * D2. Returns the history for an RDB file, or null. A server knows one that others can continue if it has a
 * backlog, or as a replica a master, or what is left of one. Source: rdbPopulateSaveInfo.
 */
export function savedHistory({
  backlog,
  master,
  offset,
  replid,
  ...server
}: ServerState): SavedHistory | null {
  if (master !== null)
    return master.state === 'connected' || master.continues
      ? { replid, offset, db: server.selectedByMaster }
      : null;
  return backlog === null ? null : { replid, offset, db: server.selected ?? 0 };
}

export const markOf = ({ replid, offset, unheard }: ServerState): Mark => ({ replid, offset, unheard });
/**
 * Returns how much of its history a server's data set holds. It is an object literal, so that all extents
 * share a hidden class.
 */
export const extentOf = ({ replid, offset, unheard, erased, local }: Extent): Extent => ({
  replid,
  offset,
  unheard,
  erased,
  local,
});

export const countKeys = ({ databases }: Dataset): number =>
  databases.reduce((sum, database) => sum + keysIn(database), 0);

// Header, bits, creation time, memory, kind of file, end and checksum.
const OVERHEAD_BYTES = 9 + 14 + 12 + 15 + 12 + 9;

function rdbBytes({ product, release }: Traits, dataset: Dataset, history: SavedHistory | null): number {
  let bytes = OVERHEAD_BYTES + `${product}-ver`.length + release.length + 3;
  if (history !== null) bytes += 18 + 50 + 13 + stringBytes(String(history.offset));
  for (const database of dataset.databases) {
    const keys = keysIn(database);
    if (keys > 0) bytes += 3 + lengthBytes(keys) + lengthBytes(database.expires.length);
  }
  for (const database of dataset.databases) bytes += database.fileBytes + collectionBytes(database);
  return bytes;
}

/** Only the part `commands` can make a value that is no string. */
export const optionalObjectBytes = optional<typeof objectBytes>('commands');

/**
 * Returns the size in a file of the values that are not strings. A string's was counted when it was written.
 */
function collectionBytes(database: Database): number {
  if (database.collections.length === 0) return 0;
  return itemsOf(database.collections).reduce((bytes, { key }) => {
    const entry = findEntry(database, key);
    return entry === null ? bytes : bytes + optionalObjectBytes.get()(entry);
  }, 0);
}
