// Maps parsed log lines to facts, which later become the events of the story. Most lines are intermediate
// steps and give no fact.
// Boundary: a reply may repeat a password, so only its error code is kept. No text from a client or from
// `+set` is kept.
import type { Instance } from '../../engine/log/fields';
import type { LogEvent, LogEventType } from '../../engine/log/table';
import type { Cause, Kind } from './kinds';
import { addFact, addressOf, hostOf, isAddress, placeOf, WRITER } from './run';
import type { Draft, Located, Run } from './run';
import type { Quoted } from './types';
import { tallyLostElection } from './votes';

type Reading<Type extends LogEventType> = (event: LogEvent<Type>, run: Run) => Draft | null;

const NEXT_LINE_MS = 1000;

const own = (kind: Kind, cause?: Cause) => (): Draft => ({ kind, cause });
const ofNode =
  (kind: Kind) =>
  ({ node }: { readonly node: string }): Draft => ({ kind, about: node });
const ofMaster =
  (kind: Kind, cause?: Cause) =>
  (_: unknown, { master }: Run): Draft => ({ kind, cause, about: master });

const ofInstance =
  (kind: Kind, cause?: Cause) =>
  ({ instance }: { readonly instance: Located }): Draft => ({ kind, cause, about: placeOf(instance) });

/**
 * Returns the reason if it looks like a message of strerror, and otherwise an empty string, since other text
 * may be private.
 */
const errorIn = ({ reason = '' }: { readonly reason?: string }): string =>
  /^[A-Z][A-Za-z /-]{1,50}$/.test(reason) && reason !== 'Success' ? reason : '';

const unreachable = (event: { readonly reason?: string }, { master }: Run): Draft => ({
  kind: 'unreachable',
  about: master,
  detail: errorIn(event),
});

function refused({ reason }: { readonly reason: string }, run: Run): Draft {
  const { master, host, port } = run;
  const detail = /^-?([A-Z]{2,20})\b/.exec(reason)?.[1] ?? '';
  if (!master || detail !== 'NOMASTERLINK' || ![`${host}:${port}`, `127.0.0.1:${port}`].includes(master))
    return { kind: 'refused', about: master, detail };
  run.host = hostOf(master);
  return { kind: 'refused', about: master, cause: 'itself' };
}

const promoted =
  (cause?: Cause) =>
  (_: unknown, run: Run): Draft => {
    const old = run.master;
    run.master = null;
    return { kind: 'promoted', cause, old };
  };

/**
 * Returns whether a sentinel or another client sent the command to promote. Undefined if Valkey has redacted
 * the client name by which a sentinel is recognised.
 */
const senderOf = (client: string): Cause | undefined =>
  client.includes(' name=sentinel-')
    ? 'sentinel'
    : client.includes(' name=*redacted*')
      ? undefined
      : 'command';

function follows({ node }: { readonly node: string }, run: Run): Draft {
  run.master = node;
  return { kind: 'follows', about: node };
}

const saveFailed =
  (file: 'rdb' | 'aof', cause?: Cause) =>
  (event: { readonly type: string; readonly reason?: string }, run: Run): Draft => {
    run.unsaved.add(file);
    return { kind: 'saveFailed', cause, detail: errorIn(event) };
  };

const saved =
  (file: 'rdb' | 'aof') =>
  (_: unknown, { unsaved }: Run): Draft | null =>
    unsaved.delete(file) && unsaved.size === 0 ? { kind: 'saved' } : null;

const ofReplica =
  (kind: Kind, cause?: Cause) =>
  ({ replica }: { readonly replica: string }): Draft => ({ kind, cause, about: addressOf(replica) });

const byReplica =
  (kind: Kind) =>
  ({ replica }: { readonly replica: string }): Draft | null => {
    const actor = addressOf(replica);
    return actor ? { kind, actor } : null;
  };

const cannotConnect = (event: { readonly instance: Located; readonly reason: string }): Draft => ({
  kind: 'cannotConnect',
  about: placeOf(event.instance),
  detail: errorIn(event),
});

const promotionTimedOut = ({ instance }: { readonly instance: Instance }, run: Run): Draft => ({
  kind: 'givesUp',
  cause: 'timeout',
  about: placeOf(instance),
  chosen: run.chosenReplicas.get(instance.name),
});

const MAX_PATH_LENGTH = 200;
/** The signal number that a sentinel logs when it could not fork a script. */
const FORK_FAILED = '99';

function scriptFailed({ detail }: LogEvent<'-script-error'>): Draft {
  const [, signal, exitCode] = / (\d{1,3}) (\d{1,3})$/.exec(detail) ?? [];
  const path = detail.replace(/(?: \d{1,3}){1,2}$/, '').slice(0, MAX_PATH_LENGTH);
  const end = signal === '0' ? `exit ${exitCode}` : signal === FORK_FAILED ? 'fork' : `signal ${signal}`;
  return { kind: 'scriptFailed', detail: signal ? `${path}, ${end}` : path };
}

/** The function that makes a fact from each type of log line. Types that are not listed give no fact. */
const readings: { readonly [Type in LogEventType]?: Reading<Type> } = {
  started: own('started'),
  sigterm: () => ({ kind: 'signalled', detail: 'SIGTERM' }),
  sigint: () => ({ kind: 'signalled', detail: 'SIGINT' }),
  exited: own('stopped'),
  sentinelExited: own('stopped'),
  exitForced: own('stopped'),
  shutdownFailed: own('stopFailed'),
  configRefused: own('startFailed', 'config'),
  configUnreadable: own('startFailed', 'files'),
  nodesConfUnwritable: own('crashed', 'disk'),
  listenFailed: own('startFailed', 'port'),
  loadFailed: own('startFailed', 'files'),
  aofDamaged: own('startFailed', 'files'),
  nodesConfInUse: own('startFailed', 'inUse'),
  nodesConfDamaged: own('startFailed', 'files'),
  sentinelConfUnwritable: own('startFailed', 'files'),
  rdbTooNew: (_, { master }) => ({
    kind: master ? 'copyBroke' : 'startFailed',
    cause: 'format',
    about: master,
  }),

  pfail: ofNode('suspects'),
  failMarked: ofNode('declares'),
  failReceived: ofNode('declares'),
  failClearedMaster: ofNode('answers'),
  failClearedEmptyMaster: ofNode('answers'),
  failClearedReplica: ofNode('answers'),
  clusterDown: own('clusterDown'),
  downInMinority: own('inMinority'),
  clusterOk: own('clusterUp'),
  strayKeysDeleted: own('keysDeleted'),
  strayKeysImporting: own('slotsImporting'),
  unassignedSlotTaken: own('slotsClaimed'),
  dirtySlotDeleted: own('lostSlotsEmptied'),

  manualFailover: own('ordered'),
  forcedFailover: own('ordered'),
  handoverRequested: own('ordered'),
  manualFailoverAsked: ({ node }) => ({ kind: 'ordered', actor: node, about: node }),
  manualFailoverTimedOut: own('givesUp', 'timeout'),
  handoverAborted: own('givesUp'),
  electionStarted: own('asksVotes'),
  electionExpired: own('givesUp', 'notElected'),
  // Redis 8.8 and Valkey count the votes in the line after the one that gives up.
  votesCounted({ count, quorum }, { latest, last }) {
    if (latest?.type === 'electionExpired' && last - latest.fact.until < NEXT_LINE_MS && count < quorum)
      latest.fact.clusterVotes = { votes: count, quorum };
    return null;
  },
  dataTooOld: own('givesUp', 'dataTooOld'),
  voteGranted: ofNode('votes'),
  voteDeniedOldEpoch: ofNode('deniesVote'),
  voteDeniedVoted: ofNode('deniesVote'),
  voteDeniedIsMaster: ofNode('deniesVote'),
  voteDeniedMasterUnknown: ofNode('deniesVote'),
  voteDeniedMasterUp: ofNode('deniesVote'),
  voteDeniedTooSoon: ofNode('deniesVote'),
  voteDeniedOldSlot: ofNode('deniesVote'),
  voteDeniedUnsafe: ofNode('deniesVote'),
  electionWon: promoted(),
  takeover: promoted('command'),
  madeMaster: (event, run) => promoted(senderOf(event.client))(event, run),
  handoverTaken: promoted('command'),
  masterSeen: ofNode('namesMaster'),
  // Redis 8.8 can also log this when a master without slots becomes a replica.
  failoverSeen: ({ node, by, count }, { involved }) =>
    count > 0 || involved.has(node) || involved.has(by)
      ? { kind: 'namesMaster', about: by, old: node }
      : null,
  followsNewMaster: (event, run) => ({ ...follows(event, run), old: run.role === 'master' ? WRITER : null }),
  followsGrandmaster: follows,
  lostLastSlot: follows,
  migratesToOrphan: follows,
  madeReplica: ({ address }) => ({ kind: 'follows', about: addressOf(address) }),

  '+sdown': ofInstance('suspects'),
  '-sdown': ofInstance('answers'),
  '+convert-to-slave': ofInstance('answers'),
  '+reboot': ofInstance('seesRestart'),
  '+odown': ofInstance('declares'),
  '+tilt': own('tilt'),
  '-tilt': own('tiltEnds'),
  nameUnresolved: ({ host }) => ({ kind: 'unresolved', detail: host.slice(0, 260) }),
  failoverOrdered: own('ordered'),
  '+try-failover': own('asksVotes'),
  '+vote-for-leader': ({ leader }, { id }) => (leader === id ? null : { kind: 'votes', about: leader }),
  leaderVoteReceived: ({ by, leader }) =>
    by === leader ? null : { kind: 'votes', actor: by, about: leader },
  '+elected-leader': own('elected'),
  '+promoted-slave': ({ instance }) => ({
    kind: 'namesMaster',
    about: placeOf(instance),
    old: instance.master && placeOf(instance.master),
  }),
  '+switch-master': (event) => ({
    kind: 'namesMaster',
    about: placeOf(event),
    old: placeOf({ host: event.oldHost, port: event.oldPort }),
  }),
  '-failover-abort-not-elected': ({ instance }, run) => ({
    kind: 'givesUp',
    cause: 'notElected',
    about: placeOf(instance),
    votes: tallyLostElection(run, instance.name),
  }),
  '-failover-abort-no-good-slave': ofInstance('givesUp', 'noGoodReplica'),
  '-failover-abort-slave-timeout': promotionTimedOut,
  '-failover-abort-master-timeout': promotionTimedOut,
  '+failover-end-for-timeout': ofInstance('failoverTimedOut'),
  '+fix-slave-config': ofInstance('wrongMaster'),
  '+sentinel-invalid-addr': ofInstance('dropsSentinel', 'addressReused'),
  '-dup-sentinel': ({ address }) => ({
    kind: 'dropsSentinel',
    cause: 'duplicate',
    about: addressOf(address),
  }),
  '-cmd-link-reconnection': cannotConnect,
  '-pubsub-link-reconnection': cannotConnect,
  '-script-error': scriptFailed,
  '-script-timeout': ({ detail }) => ({
    kind: 'scriptFailed',
    cause: 'timeout',
    detail: detail.replace(/ \d{1,10}$/, '').slice(0, MAX_PATH_LENGTH),
  }),

  // A replica that has just been promoted logs this, too.
  masterLost: (_, { role, master }) => (role === 'replica' ? { kind: 'linkLost', about: master } : null),
  masterTimedOut: ofMaster('linkLost', 'timeout'),
  connectFailed: unreachable,
  connectImpossible: unreachable,
  connectTimedOut: ofMaster('unreachable', 'timeout'),
  handshakeUnanswered: ofMaster('unreachable'),
  psyncUnanswered: ofMaster('unreachable'),
  protectedMode: ofMaster('refused', 'protectedMode'),
  passwordRejected: ({ reason }, { master }) => ({
    kind: 'refused',
    cause: /called without|no password is set/.test(reason) ? 'unexpectedPassword' : 'wrongPassword',
    about: master,
  }),
  passwordMissing: ofMaster('refused', 'noPassword'),
  pingRefused: refused,
  psyncRefused: refused,
  syncRefused: refused,
  masterNotReady: refused,
  fullSyncBegins: ofMaster('copyBegins'),
  rdbChannelBegins: ofMaster('copyBegins'),
  copyNeverCame: ofMaster('copyBroke'),
  copyBroke: ofMaster('copyBroke'),
  streamBrokeDuringCopy: ofMaster('copyBroke'),
  copyUnloadable: ofMaster('copyBroke'),
  copyTimedOut: ofMaster('copyBroke', 'timeout'),
  copyOpenFailed: ofMaster('copyBroke', 'disk'),
  copyWriteFailed: ofMaster('copyBroke', 'disk'),
  copyMoveFailed: ofMaster('copyBroke', 'disk'),
  fullSyncDone: ofMaster('copyDone'),
  partialSyncDone: ofMaster('caughtUp'),

  replicaSynced: byReplica('copyDone'),
  partialSyncAccepted: byReplica('caughtUp'),
  partialSyncNoBacklog: ofReplica('backlogShort'),
  replicaLost: ofReplica('replicaLost'),
  replicaTimedOut: ofReplica('dropsReplica', 'timeout'),
  replicaTimedOutInCopy: ofReplica('dropsReplica', 'timeout'),
  outputLimitReached: ({ client }) => ({
    kind: / flags=[A-Za-z]*S/.test(client) ? 'dropsReplica' : 'dropsClient',
    cause: 'outputLimit',
  }),
  queryLimitReached: own('dropsClient'),
  clientEvicted: own('dropsClient'),

  forkFailed: (event) => ({ kind: 'warns', detail: `fork: ${errorIn(event)}` }),
  rdbOpenFailed: saveFailed('rdb', 'disk'),
  rdbWriteFailed: saveFailed('rdb', 'disk'),
  rdbMoveFailed: saveFailed('rdb', 'disk'),
  saveFailed: saveFailed('rdb'),
  aofWriteFailed: saveFailed('aof', 'aof'),
  saved: saved('rdb'),
  saveEnded: saved('rdb'),
  aofWritesAgain: saved('aof'),
  aofSyncSlow: own('slowDisk'),
  // Redis itself ends a save with SIGUSR1, which is 10 on Linux.
  saveKilled: ({ signal }) => (signal === 10 ? null : { kind: 'warns', detail: `signal ${signal}` }),
  rewriteFailed: own('warns'),
  aofTruncated: own('warns'),
  acceptFailed: (event) => ({ kind: 'warns', detail: errorIn(event) }),
  httpRefused: own('warns'),
  sentinelConfUnsaved: own('warns'),
};

/**
 * Adds the fact that a log line reports to the run, and returns its kind, or null if the line reports none.
 * `at` is null for a line from a signal handler, which gets the time of the next line.
 */
export function noteFact(run: Run, event: LogEvent, at: number | null, quote: () => Quoted): Kind | null {
  const reading = readings[event.type] as ((event: LogEvent, run: Run) => Draft | null) | undefined;
  const draft = reading?.(event, run);
  const { pending } = run;
  // The line with the cause has only the port of a connection. The next line names the replica.
  if (draft?.kind === 'replicaLost' && pending?.draft.kind === 'dropsReplica' && at !== null) {
    run.pending = null;
    addFact(run, { ...pending.draft, about: draft.about }, at, [pending.line, quote()]);
    return draft.kind;
  }
  // The line after a refused configuration quotes the setting. Only its name is kept, since its value may be
  // a password.
  if (event.type === 'settingRefused' && pending?.draft.cause === 'config') {
    const [, detail = ''] = /^([a-z][a-z-]{1,50}) /.exec(event.detail) ?? [];
    run.pending = { ...pending, draft: { ...pending.draft, detail } };
  }
  if (draft || pending?.at === null) settle(run, at ?? run.last);
  if (!draft) return null;
  for (const ref of [draft.about, draft.actor])
    if (ref && isAddress(ref) && !run.mentions.has(ref)) run.mentions.set(ref, null);
  if (at === null || draft.kind === 'dropsReplica') run.pending = { draft, at, line: quote() };
  else addFact(run, draft, at, [quote()], event.type);
  return draft.kind;
}

/**
 * Adds the fact that was waiting for a further line, if there is one. `at` is used if it has no time of its
 * own.
 */
export function settle(run: Run, at: number): void {
  const { pending } = run;
  run.pending = null;
  if (pending) addFact(run, pending.draft, pending.at ?? at, [pending.line]);
}
