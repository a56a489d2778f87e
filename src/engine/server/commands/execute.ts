// One request of a client: found, checked, queued or carried out, answered. Then the waiting clients that it has made ready.
// Source: SPEC C2 to C7, C31, C48, C60; processCommand, call. Boundary: the checks are in checks.ts.
import type { Outbox } from '../../kernel/process';
import { NO_NOTE } from '../../kernel/process';
import { after } from '../../kernel/time';
import type { Duration } from '../../kernel/time';
import { answer, answerPlainly, pushTo } from '../clients/answer';
import { endWaitingWith, serveReadyKeys } from '../clients/blocking';
import { closeClient } from '../clients/forget';
import { feedMonitors } from '../clients/monitor';
import { tellKeyEvents } from '../clients/keyEvents';
import { postpone } from '../clients/pause';
import { sendOwnMessages } from '../clients/pubsub';
import { timeFor, workOf } from '../clients/serviceTime';
import type { Transaction } from '../clients/shapes';
import { countError, countRefusal } from '../clients/statistics';
import { EXECABORT, discardTransaction } from '../clients/discard';
import { limitReaders, rememberKeys, tellOwnChanges } from '../clients/tracking';
import type { Deployment } from '../deployment';
import { recordCall, recordUnblocked } from '../diagnosis/recording';
import { databaseAt, findEntry } from '../keyspace/dataset';
import { evict } from '../keyspace/eviction';
import { deleteExpired, hasRunOut, unixTimeMs } from '../keyspace/expiry';
import { flushesOf } from '../keyspace/changes';
import type { Request, WriteAside } from '../messages';
import { note } from '../notes';
import type { Mark } from '../persistence/shapes';
import { sendWaitingAway } from '../replication/link';
import { markLocalWrite } from '../replication/localWrites';
import { error, simple } from '../reply';
import type { Reply } from '../reply';
import { isOutOfMemory } from '../reports/memory';
import { asDeclared, runsScript } from '../scripts/cache';
import { commandsOfScripts } from '../scripts/inner';
import type { ConnectedClient, ServerProcess, ServerState } from '../state';
import { waitForDisk } from '../persistence/stall';
import { commitCall } from '../replication/stream';
import { adopt, createCall } from './call';
import { NOAUTH, awaitsNewMaster, isKnown, isPaused, queuedOf, refuse } from './checks';
import type { CommandRefusal } from './checks';
import { findCommand, hasFlag, isReply, keysOf, wrongNumber } from './lookup';
import type { FoundCommand } from './lookup';
import type { Call } from './table';
import { traitsOf } from '../../versions';
import { measureSlot } from '../diagnosis/slotUsage';

/** Carries a request out and answers it. A request of a waiting client is kept until its waiting ends. */
export function execute<P extends ServerProcess>(
  process: P,
  client: ConnectedClient,
  request: Request,
  out: Outbox,
  deployment: Deployment<P>,
): void {
  client.lastInteraction = out.now;
  if (client.blocked !== null) {
    client.unread.push(request);
    return;
  }
  if (client.isFatal && traitsOf(process.server).afterFailedShutdown === 'hangs') return;
  if (client.isFatal && traitsOf(process.server).afterFailedShutdown === 'crash')
    return out.exit(note(out, { type: 'exited', how: 'crash', causes: [request.aside.cause] }));
  if (request.malformed !== undefined) {
    if (request.malformed.startsWith(FOR_STRANGERS) && isKnown(process, client)) return;
    countError(process.server.statistics, error(request.malformed));
    answerPlainly(client, error(request.malformed), request.aside.exchange, out);
    return closeClient(process.server, client, out);
  }
  if (process.server.caches.clients > 0) limitReaders(process.server, out);
  client.bytesIn += request.bytes;
  processCommand(process, client, request, out, deployment);
  client.requests += 1;
  const { newMaster } = process.server.blocking;
  if (newMaster !== null) sendWaitingAway(process.server, newMaster, out);
  serveReady(process, out, deployment);
  if (client.lastCommand === 'config|set') evict(process.server, out); // K26
  if (client.closing) return closeClient(process.server, client, out);
  if (client.blocked !== null) return;
  client.replies = afterOne[client.replies];
  // ASKING and CLIENT CACHING count for one command. They stay if that command was queued.
  if (client.transaction !== null) return;
  if (client.lastCommand !== 'asking') client.asking = false;
  if (client.tracking !== null && !client.lastCommand.startsWith('client|')) client.tracking.caching = false;
}

/** C85. The beginning of the protocol errors that apply only to clients that have not authenticated. */
const FOR_STRANGERS = 'ERR Protocol error: unauthenticated ';

/**
 * C56. A client's reply mode after one more command. CLIENT REPLY SKIP applies to the one answer after its
 * own.
 */
const afterOne = { on: 'on', off: 'off', skipNext: 'skip', skip: 'on' } as const;

/** Carries out what clients have sent while they waited, once that has ended. Source: processUnblockedClients. */
export function readUnread<P extends ServerProcess>(
  process: P,
  out: Outbox,
  deployment: Deployment<P>,
): void {
  const { blocking, clients } = process.server;
  for (;;) {
    const connection = blocking.ended.shift();
    if (connection === undefined) return;
    for (;;) {
      const client = clients.get(connection);
      const request = client?.blocked === null ? client.unread.shift() : undefined;
      if (client === undefined || request === undefined) break;
      execute(process, client, request, out, deployment);
    }
  }
}

function processCommand<P extends ServerProcess>(
  process: P,
  client: ConnectedClient,
  request: Request,
  out: Outbox,
  deployment: Deployment<P>,
): void {
  const { exchange } = request.aside;
  const found = findCommand(deployment, process.server, request.argv);
  client.lastCommand = isReply(found) ? 'NULL' : found.name;
  if (!isKnown(process, client) && traitsOf(process.server).asksPasswordFirst) {
    if (isReply(found)) return reject(process.server, client, { reply: NOAUTH, exchange }, out);
    if (!hasFlag(found, 'no_auth'))
      return reject(process.server, client, { reply: NOAUTH, exchange, found }, out);
  }
  if (isReply(found)) return reject(process.server, client, { reply: found, exchange }, out);
  const wrong = wrongNumber(found, request.argv);
  if (wrong !== null) return reject(process.server, client, { reply: wrong, exchange, found }, out);
  const { cause, room = 0 } = request.aside;
  const call = createCall({
    process,
    reports: deployment,
    client,
    out,
    argv: request.argv,
    exchange,
    cause,
    room,
  });
  const declared = asDeclared(found, process.server, request.argv);
  const asked = { call, found: declared, queued: queuedOf(found, call, deployment), deployment };
  if (awaitsNewMaster(asked)) return postpone(process.server, client, request);
  const refused = refuse(asked);
  if (refused !== null) return reject(process.server, client, { ...refused, exchange, found }, out);
  if (isPaused(asked)) return postpone(process.server, client, request);
  const endMeasuring = measureSlot(call);
  if (client.transaction === null || atOnce.has(found.name)) carryOut(call, found, deployment);
  else queue(client, client.transaction, request, out);
  endMeasuring?.();
}

/** C41. The commands that run at once after MULTI. All others are queued for EXEC. */
const atOnce: ReadonlySet<string> = new Set(['exec', 'discard', 'multi', 'watch', 'quit', 'reset']);

/**
 * C41. Queues a command for EXEC, and answers QUEUED. A transaction that will fail anyway keeps no more
 * commands.
 */
function queue(client: ConnectedClient, { queue, spoilt }: Transaction, request: Request, out: Outbox): void {
  if (!spoilt && !client.overtaken) queue.push(request);
  answerPlainly(client, simple('QUEUED'), request.aside.exchange, out);
}

interface Rejection extends Partial<CommandRefusal> {
  readonly reply: Reply;
  readonly exchange: number;
  readonly found?: FoundCommand<never>;
}

/**
 * C43. Answers a refused command, which spoils an open transaction. If EXEC itself is refused, the
 * transaction ends: with EXECABORT, or with the redirect.
 */
function reject(server: ServerState, client: ConnectedClient, rejection: Rejection, out: Outbox): void {
  const { reply, exchange, found, cause = NO_NOTE, redirected = false } = rejection;
  const { transaction } = client;
  let said = reply;
  if (found?.name === 'exec') {
    discardTransaction(server, client);
    if (!redirected && reply.type === 'error')
      said = error(`${EXECABORT}: ${reply.text.replace(/^ERR /, '')}`);
  } else if (transaction !== null) transaction.spoilt = true;
  countRefusal(server.statistics, found?.name ?? null, said);
  answer(client, said, { exchange, cause, write: null }, out);
}

const asRequested = ({ argv, aside: { exchange, cause } }: Request) => ({ argv, exchange, cause });

/** C7, C60. Runs a command, spends the time that it takes, and answers. False if there is no answer yet. */
function carryOut<P extends ServerProcess>(
  call: Call<P>,
  found: FoundCommand<P>,
  deployment: Deployment<P>,
): boolean {
  const { client, out, process, exchange } = call;
  const { server } = process;
  const whole = found.name === 'exec' || runsScript(found.name) ? containing(call, deployment) : call;
  const { offset } = server;
  if (traitsOf(server).holdsOwnMessages) server.pubsub.running = client.connection;
  const reply = run(whole, found);
  server.pubsub.running = null;
  const isLocal = whole.wrote !== null && server.master !== null && !client.isMaster;
  const mark = isLocal ? markLocalWrite(server, whole.changes, out.now) : server;
  commitCall(server);
  if (server.persistence.stalledUntil > out.now) waitForDisk(server, out);
  if (server.offset !== offset || !traitsOf(server).waitsForOwnWrite) client.writeOffset = server.offset;
  if (reply !== null) {
    const write = whole.wrote === null ? null : writeOf(mark, whole, whole.wrote);
    answer(client, reply, { exchange, cause: whole.because, write }, out, whole.unhashed);
    for (const further of whole.further) pushTo(client, further, out);
  }
  if (server.pubsub.own.length > 0) sendOwnMessages(server, client, out);
  if (server.caches.own.length > 0) tellOwnChanges(server, client, out);
  return reply !== null;
}

/** Returns a copy of the call that can carry out other commands, as EXEC and EVAL need. */
function containing<P extends ServerProcess>(call: Call<P>, deployment: Deployment<P>): Call<P> {
  const whole: Call<P> = {
    ...call,
    carryOut: (queued) => runQueued(whole, queued, deployment),
    inScript: commandsOfScripts({ deployment, wasOutOfMemory: isOutOfMemory(call.process.server) }, run),
  };
  return whole;
}

function writeOf({ replid, offset, unheard }: Mark, call: Call<ServerProcess>, key: string): WriteAside {
  const { changes, client } = call;
  const write = { db: client.db, key, replid, offset, unheard };
  const isPlain = changes.every(
    (each) =>
      each.leaves === 'value' && !each.adds && !each.creates && each.key === key && each.db === client.db,
  );
  const whole = isPlain ? write : { ...write, changes };
  return call.hasSwapped ? { ...whole, swaps: true } : whole;
}

/** C42. Runs one command of a transaction. Its changes and further answers count as those of EXEC. */
function runQueued<P extends ServerProcess>(
  exec: Call<P>,
  queued: Request,
  deployment: Deployment<P>,
): Reply | null {
  const found = findCommand(deployment, exec.process.server, queued.argv);
  if (isReply(found)) return found;
  const call = createCall({ ...exec, ...asRequested(queued), denyBlocking: true });
  const reply = run(call, found);
  adopt(exec, call);
  exec.unhashed += call.unhashed;
  return reply;
}

function run<P extends ServerProcess>(call: Call<P>, found: FoundCommand<P>): Reply | null {
  const { argv, client, out } = call;
  const { server } = call.process;
  const { serviceTime, statistics } = server;
  const { dirty: before, dataset } = server;
  statistics.errorsBefore = statistics.errorReplies;
  if (call.readyKey === null) server.commandsProcessed += 1;
  out.spend(serviceTime.command as Duration);
  const reply = found.command.run(call);
  if (server.keyEvents.length > 0) tellKeyEvents(server, call.script?.caller ?? client, out);
  // A FLUSHALL that saves leaves `dirty` at 0, as it may have been before.
  if ((server.dirty !== before || server.dataset !== dataset) && hasFlag(found, 'write'))
    call.wrote ??= writtenKey(call, keysOf(found.command, argv));
  if (server.dataset !== dataset && hasFlag(found, 'write')) call.changes.push(...flushesOf(dataset, server));
  const work = workOf(call.work, argv, reply);
  const more = (timeFor(serviceTime, work) + call.time) as Duration;
  if (more > 0) out.spend(more);
  if (!call.hasCountedErrors) countError(statistics, reply);
  const done = {
    name: found.name,
    flags: found.command.flags,
    argv,
    client,
    usec: serviceTime.command + more + call.timeInside,
  };
  if (call.readyKey === null) {
    recordCall(server, done, out.now);
    observe(call, found);
  } else if (reply !== null) recordUnblocked(server, done, reply.type === 'error', out.now);
  return reply;
}

/** C7. The first of the keys that exists afterwards. RENAME leaves only its second one. */
const writtenKey = ({ client, process }: Call<ServerProcess>, keys: readonly string[]): string => {
  const database = keys.length > 1 ? databaseAt(process.server.dataset, client.db) : null;
  return keys.find((key) => database === null || findEntry(database, key) !== null) ?? keys[0] ?? '';
};

/** C58, C64. Shows the command to monitors, and remembers which keys a client with CLIENT TRACKING has read. */
function observe<P extends ServerProcess>(
  { argv, client, out, process, script }: Call<P>,
  found: FoundCommand<P>,
): void {
  const { server } = process;
  if (server.monitors.length > 0 && !hasFlag(found, 'admin') && !hasFlag(found, 'skip_monitor'))
    feedMonitors(server, script ? { from: 'lua', db: client.db } : client, argv, out);
  const reader = script?.caller ?? client;
  if (reader.tracking !== null && hasFlag(found, 'readonly') && !runsScript(found.name))
    rememberKeys(
      server,
      reader,
      script && !traitsOf(server).tracksKeysOfCommands ? script.keys : keysOf(found.command, argv),
    );
}

/**
 * C48. Carries out again the commands that waited for a key that is ready, each with its own changes in the
 * stream.
 */
export function serveReady<P extends ServerProcess>(
  process: P,
  out: Outbox,
  deployment: Deployment<P>,
): void {
  const { server } = process;
  if (server.blocking.ready.length === 0) return;
  // A key that has run out since it became ready serves nobody.
  const expire = (db: number, key: string): void => {
    const entry = server.master === null ? findEntry(databaseAt(server.dataset, db), key) : null;
    if (entry === null || !hasRunOut(entry, unixTimeMs(server, after(out.now, out.spend(0 as Duration)))))
      return;
    deleteExpired({ process, client: { db } }, key);
    commitCall(server);
  };
  serveReadyKeys(
    server,
    {
      expire,
      retry: (client, { request }, key) => {
        const found = findCommand(deployment, process.server, request.argv);
        if (isReply(found)) return true;
        const asked = asRequested(request);
        const call = createCall({ process, reports: deployment, client, out, ...asked, readyKey: key });
        if (!traitsOf(server).repeatsWaitingCommand) return carryOut(call, found, deployment);
        const again = { call, found, queued: [], deployment };
        const refused = refuse(again); // U11, M7
        if (refused !== null) endWaitingWith(server, client, refused.reply, out, refused.cause);
        else if (isPaused(again)) client.unread.unshift(request);
        else return carryOut(call, found, deployment);
        return true;
      },
    },
    out,
  );
}
