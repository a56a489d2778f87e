// Collects clues from log lines: ids and addresses that identify processes, and moments that reveal clock
// skew.
// Boundary: it only updates the process run. facts.ts records what happened.
import type { LogEvent } from '../../engine/log/table';
import { addressOf, hostOf, isAddress, portOf } from './run';
import type { Ref, Run } from './run';
import { noteVotes } from './votes';
import { noteWatch } from './watchedNodes';

const MOST_HANDSHAKES = 100;
const AT_ONCE_MS = 1000;

/** Records on the run what this event reveals about ids, addresses, elections and clocks. */
export function noteClues(run: Run, event: LogEvent, at: number): void {
  noteNames(run, event);
  noteSelf(run, event);
  noteReplication(run, event, at);
  noteElection(run, event, at);
  noteWatch(run, event);
  noteVotes(run.elections, event, at);
}

function pair(run: Run, id: Ref, address: Ref | null): void {
  if (address && !run.pairs.has(id)) run.pairs.set(id, address);
}

function mark(run: Run, key: string, at: number, isCause: boolean): void {
  if (!run.marks.has(key)) run.marks.set(key, { at, isCause });
}

function noteNames(run: Run, event: LogEvent): void {
  if ('node' in event && event.node) {
    run.isCluster = true;
    if ('nodeName' in event) pair(run, event.node, addressOf(event.nodeName));
  }
  if ('byName' in event && event.by) pair(run, event.by, addressOf(event.byName));
  const duplicate = event.type === '-dup-sentinel' && addressOf(event.address);
  if (duplicate) run.mentions.set(duplicate, 'sentinel');
  if (!('instance' in event) || !event.instance) return;
  const { role, name, host, port } = event.instance;
  const address = addressOf(`${host}:${port}`);
  if (address) run.mentions.set(address, role === 'slave' ? 'replica' : role);
  if (role === 'sentinel') pair(run, name, address);
}

function noteSelf(run: Run, event: LogEvent): void {
  const own = 'client' in event ? addressOf(/ laddr=(\S+)/.exec(event.client ?? '')?.[1]) : null;
  if (own && portOf(own) > 0) {
    run.port ??= portOf(own);
    if (!/^(?:127\.|\[::1\])/.test(own)) run.host ??= hostOf(own);
  }
  switch (event.type) {
    case 'running':
      run.port = event.port || null;
      run.isCluster = event.mode === 'cluster';
      break;
    case 'listenFailed':
      run.port ??= event.port;
      break;
    case 'nodeLoaded':
    case 'nodeCreated':
    case 'sentinelId':
      run.id = event.id;
      break;
    // Right after it wins an election, Valkey logs this line about itself.
    case 'masterSeen':
      if (run.latest?.type === 'electionWon') run.id ??= event.node;
      break;
    case 'ownAddress':
      run.host = event.host;
      break;
    case 'nodeMoved':
      pair(run, event.node, addressOf(event.address));
      break;
    case 'clusterOk':
    case 'clusterDown':
    case 'strayKeysDeleted':
    case 'strayKeysImporting':
    case 'unassignedSlotTaken':
      run.isCluster = true;
      break;
    default:
  }
}

function noteReplication(run: Run, event: LogEvent, at: number): void {
  switch (event.type) {
    case 'connecting':
    case 'reconnecting':
    case 'reconnectingAfterFailure':
      return connect(run, addressOf(event.address));
    case 'backlogCreated':
    case 'replidShifted':
      return mark(run, `replid ${event.replid}`, at, true);
    case 'fullSyncBegins':
    case 'masterReplidChanged':
      if (run.master) run.copied.set(event.replid, run.master);
      return mark(run, `replid ${event.replid}`, at, false);
    case 'triesPartialSync':
    case 'noCachedMaster':
      if (run.master && run.asked.length < MOST_HANDSHAKES) run.asked.push({ at, other: run.master });
      break;
    case 'syncAsked': {
      const other = addressOf(event.replica);
      if (other) run.mentions.set(other, 'replica');
      if (other && run.wasAsked.length < MOST_HANDSHAKES) run.wasAsked.push({ at, other });
      break;
    }
    default:
  }
}

function connect(run: Run, address: Ref | null): void {
  if (!address) return;
  const last = run.facts.at(-1);
  // An excerpt may begin with the loss of a master whose address is only in the next line.
  if (last?.kind === 'linkLost') last.about ??= address;
  if (last?.kind === 'follows' && last.about === run.master && run.master && !isAddress(run.master))
    pair(run, run.master, address);
  run.master = address;
  run.mentions.set(address, 'master');
}

function noteElection(run: Run, event: LogEvent, at: number): void {
  switch (event.type) {
    case 'failMarked':
    case 'failReceived':
      run.failed.add(event.node);
      run.involved.add(event.node);
      break;
    case 'failClearedMaster':
    case 'failClearedEmptyMaster':
    case 'failClearedReplica':
      run.failed.delete(event.node);
      break;
    case 'manualFailover':
    case 'forcedFailover':
      run.isManual = true;
      break;
    case 'electionDelayed':
      return findFailedMaster(run);
    case 'electionStarted':
      run.epoch = event.epoch;
      if (run.id) mark(run, `vote ${run.id} ${event.epoch}`, at, true);
      break;
    case 'electionWon':
      run.won.add(run.epoch);
      run.isManual = false;
      break;
    case 'clusterOk':
      return findReplacedMaster(run, at);
    case 'voteGranted':
      run.votes.set(event.epoch, event.node);
      run.involved.add(event.node);
      return mark(run, `vote ${event.node} ${event.epoch}`, at, false);
    case '+new-epoch':
      run.epoch = event.epoch;
      break;
    case '+try-failover':
      if (run.id) mark(run, `vote ${run.id} ${run.epoch}`, at, true);
      break;
    case 'leaderVoteReceived':
      run.votes.set(event.epoch, event.leader);
      break;
    case '+vote-for-leader':
      findOwnId(run, event);
      return mark(run, `vote ${event.leader} ${event.epoch}`, at, false);
    default:
  }
}

/**
 * Learns a sentinel's own id from its vote. A sentinel that starts an election votes for itself, unless it
 * already knows of a vote in that epoch.
 */
function findOwnId(run: Run, { leader, epoch }: LogEvent<'+vote-for-leader'>): void {
  if (run.latest?.type === '+try-failover' && epoch === run.epoch && !run.votes.has(epoch)) run.id ??= leader;
}

/**
 * Learns the address of a failed node when the cluster is ok again. If a promotion has just ended the outage,
 * the only failed node is the master that was replaced.
 */
function findReplacedMaster(run: Run, at: number): void {
  const [failed] = run.failed;
  if (run.failed.size !== 1 || failed === undefined) return;
  const last = run.facts.findLast(({ kind }) => kind !== 'namesMaster');
  if (last?.kind !== 'promoted' || at - last.at > AT_ONCE_MS) return;
  if (run.facts.some(({ kind }) => kind === 'clusterDown')) pair(run, failed, addressOf(last.old ?? ''));
}

/**
 * Learns the id of a replica's master when an election starts. Except in a manual failover, a replica starts
 * one only when its own master has failed.
 */
function findFailedMaster(run: Run): void {
  const [failed] = run.failed;
  if (run.isManual || run.failed.size !== 1 || failed === undefined) return;
  if (run.master === null) run.master = failed;
  else if (isAddress(run.master)) pair(run, failed, run.master);
}
