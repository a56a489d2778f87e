// A full copy as it arrives at the replica: first on its disk, then in its memory in place of the old data.
// Source: SPEC R10, R15, D1; readSyncBulkPayload, replicationAttachToNewMaster, restartAOFAfterSYNC.
import type { Outbox } from '../../kernel/process';
import { closeReplicas } from '../clients/forget';
import { thawDataset } from '../keyspace/dataset';
import { dropKeys } from '../keyspace/changes';
import { emptyDataset } from '../keyspace/slots';
import type { SnapshotMessage } from '../messages';
import { adoptAsBase, startAppendOnly, stopAppendOnly } from '../persistence/aof';
import { killSave } from '../persistence/child';
import { unixTime } from '../persistence/clock';
import { replaceRdb } from '../persistence/disk';
import { startLoading } from '../persistence/loading';
import { countKeys } from '../persistence/rdbFile';
import type { RdbFile } from '../persistence/shapes';
import type { ServerState } from '../state';
import { forgetSecondHistory } from './history';
import { acknowledge, countAsClient, known, linkOf, loseMaster, masterName, onLinkUp } from './replica';
import { note } from '../notes';
import { readsFormat, traitsOf } from '../../versions';
import { closeChannel } from './rdbChannel';

/** R10, R16. The next part of the copy has come. After the last one the file is on the disk, and the old data are dropped. */
export function onSnapshot(server: ServerState, message: SnapshotMessage, out: Outbox): void {
  const link = linkOf(server);
  const { transfer } = link;
  if (!transfer) return;
  transfer.size = message.size ?? 0;
  transfer.read += message.part;
  const { file } = message;
  if (file === null) return;
  closeChannel(link, out);
  if (traitsOf(server).loadsCopyAtCron) transfer.file = file;
  else loadCopy(server, file, out);
}

/** R31. Called by replicationCron. */
export function loadArrivedCopy(server: ServerState, out: Outbox): void {
  const { awaiting, transfer } = linkOf(server);
  if (transfer?.file && awaiting === null) loadCopy(server, transfer.file, out);
}

function loadCopy(server: ServerState, file: RdbFile, out: Outbox): void {
  replaceRdb(server, file, out.now);
  if (server.persistence.aof.state !== 'off') stopAppendOnly(server, out);
  killSave(server);
  closeReplicas(server, out);
  server.backlog = null;
  linkOf(server).continues = false;
  if (!readsFormat(server, file.format)) return refuseCopy(server, file, out);
  dropKeys(server, 'all');
  startLoading(server, { source: 'master', file }, out);
  if (server.persistence.loading) server.persistence.loading.held = linkOf(server).early;
}

/** R29. The copy stays on the disk as dump.rdb, and the replica asks for the next one at once. */
function refuseCopy(server: ServerState, { format }: RdbFile, out: Outbox): void {
  const link = linkOf(server);
  const dropped = !traitsOf(server).checksCopyFirst;
  if (dropped) emptyDataset(server);
  link.hasLostOffset = true;
  const master = masterName(link, out);
  link.cause = note(out, { type: 'copyUnreadable', causes: known(link.cause), master, format, dropped });
  loseMaster(server, out);
}

/** R10. The copy has been read into memory. */
export function finishCopy(server: ServerState, file: RdbFile, out: Outbox): void {
  const { persistence } = server;
  persistence.loading = null;
  persistence.keysLoaded = countKeys(file.dataset);
  persistence.keysExpired = 0;
  server.dataset = thawDataset(file.dataset, unixTime(server, out.now));
  server.erased = file.aside.erased;
  server.local = file.aside.local;
  const { master } = server;
  if (master?.state !== 'transfer' || master.transfer === null) return; // it was told meanwhile to copy another master
  const streamed = master.transfer.size === 0;
  server.replid = master.transfer.replid;
  forgetSecondHistory(server);
  server.offset = master.transfer.offset;
  server.unheard = 0;
  server.selectedByMaster = file.history?.db ?? 0;
  countAsClient(server, master, out);
  onLinkUp(server, master, out);
  if (master.connection === null) loseMaster(server, out);
  else if (streamed) acknowledge(server, master, out);
  if (server.parameters.appendonly && !adoptAsBase(server, file)) startAppendOnly(server, out);
}

/** How much of a full copy has arrived, from 0 to 1. Null if none is under way. */
export function copyProgress({ master }: ServerState): number | null {
  const transfer = master?.transfer;
  if (!transfer) return null;
  return transfer.bytes === 0 ? 1 : Math.min(1, transfer.read / transfer.bytes);
}
