// The table of playback weights by note type: how long playback holds at a note (wall ms), at what pace it
// resumes, and how many such notes the page shows. The compiler requires a row for every type except actions.
// Source: reading times tried on the page.
import type { ActionNote, NoteType } from '../../engine/record';
import { sentinelWeights } from './sentinelWeights';
import { FLIGHT_PACE, VOTE_PACE } from './weight';
import type { Weight } from './weight';

const SOME = 8;
const FIRST = 1;
const NEVER = 0;

const passing: Weight = { hold: 0 };

/** The default weight of a user's action. */
const action: Weight = { hold: 300, from: 0.1, opens: true };

type OfActions = ActionNote['type'];

export const weights: Readonly<
  Record<Exclude<NoteType, OfActions>, Weight> & Partial<Record<OfActions, Weight>>
> = {
  ...sentinelWeights,
  // The user's actions.
  killed: { hold: 700, from: 0.1, opens: true },
  unplugged: { hold: 700, from: 0.1, opens: true },
  exited: { hold: 700, from: 0.1 },
  frozen: { hold: 700, from: 0.1, opens: true },
  thawed: { hold: 700, from: 0.02, opens: true },
  restarted: { hold: 700, from: 0.005, opens: true },
  cut: { hold: 700, from: 0.1, opens: true },
  healed: { hold: 700, from: 0.02, opens: true },
  cpuChanged: { hold: 300, from: 0.1, opens: true },
  linkChanged: { hold: 300, from: 0.1, opens: true },
  tampered: { hold: 300, from: 0.1, opens: true },
  chaosChanged: { hold: 300, from: 0.1, opens: true },
  workloadChanged: { hold: 0, opens: true },
  command: { hold: 250, from: 1 / 4000, opens: true },

  // Suspicion and agreement.
  pfail: { hold: 1200, from: 0.1, maxShown: SOME, turns: true },
  failureReported: { hold: 300, from: 0.1, maxShown: FIRST },
  fail: { hold: 1600, from: 0.05, maxShown: SOME, turns: true },
  pfailCleared: { hold: 700, from: 0.05, maxShown: SOME },
  failCleared: { hold: 900, from: 0.05, maxShown: SOME },
  clusterDown: { hold: 900, from: 0.05, maxShown: SOME },
  clusterUp: { hold: 700, from: 0.05, maxShown: SOME },

  // Election.
  electionScheduled: { hold: 500, from: 0.2 },
  electionPostponed: { hold: 500, from: 0.2 },
  electionAdvanced: { hold: 500, from: 0.2 },
  electionAbandoned: { hold: 1000, from: 0.2 },
  electionRefused: { hold: 1300, from: 0.1 },
  electionStarted: { hold: 800, from: VOTE_PACE, turns: true },
  electionExpired: { hold: 1000, from: 0.2, turns: true },
  voted: { hold: 450, from: VOTE_PACE },
  voteRefused: { hold: 600, from: VOTE_PACE, maxShown: SOME },
  voteCounted: { hold: 700, from: VOTE_PACE, still: true },
  promoted: { hold: 1800, from: 0.002, turns: true },
  demoted: { hold: 1500, from: 0.01, turns: true },
  epochCollision: { hold: 900, from: 0.05 },
  slotsUpdated: { hold: 0, maxShown: SOME },
  updateSent: { hold: 700, from: FLIGHT_PACE, maxShown: FIRST },

  // Nodes and slots by hand.
  added: { hold: 700, from: 0.1, opens: true },
  meetStarted: { hold: 600, from: 0.05 },
  met: { hold: 900, from: 0.05, maxShown: SOME },
  handshakeFailed: { hold: 1000, from: 0.1 },
  nodeLearned: { hold: 0, maxShown: SOME },
  addressUpdated: { hold: 600, from: 0.05, maxShown: FIRST },
  forgotten: { hold: 900, from: 0.1, maxShown: SOME },
  nodeReset: { hold: 900, from: 0.1 },
  replicates: { hold: 900, from: 0.02, maxShown: SOME },
  slotsAssigned: { hold: 700, from: 0.05, maxShown: FIRST },
  slotsReleased: { hold: 700, from: 0.05, maxShown: SOME },
  meetRepeated: { hold: 600, from: 0.05, maxShown: SOME },
  leftShard: { hold: 900, from: 0.1 },
  openSlotInherited: { hold: 900, from: 0.05, maxShown: SOME },
  slotsFound: { hold: 900, from: 0.05, maxShown: SOME },
  slotOpened: { hold: 900, from: 0.02, maxShown: SOME },
  keyMigrated: { hold: 800, from: FLIGHT_PACE, maxShown: SOME },
  migrationFailed: { hold: 1200, from: 0.05, maxShown: SOME },
  keysDeleted: { hold: 900, from: 0.05, maxShown: SOME },
  slotMigrationStarted: { hold: 900, from: FLIGHT_PACE },
  slotSnapshotBegun: { hold: 1200, from: 0.05 },
  slotMigrationPaused: { hold: 1200, from: FLIGHT_PACE },
  slotsTakenOver: { hold: 1200, from: FLIGHT_PACE },
  slotMigrationFailed: { hold: 1200, from: 0.05 },
  slotsTrimmed: { hold: 900, from: 0.05 },
  manualFailoverStarted: { hold: 900, from: FLIGHT_PACE },
  writesPaused: { hold: 1200, from: FLIGHT_PACE },
  manualFailoverReady: { hold: 1000, from: FLIGHT_PACE },
  manualFailoverTimedOut: { hold: 1200, from: 0.1 },
  handoverSkipped: { hold: 1200, from: 0.1 },
  writesResumed: { hold: 500, from: 0.05 },
  replicaMigrated: { hold: 1600, from: 0.01 },
  slotClosed: { hold: 700, from: 0.05, maxShown: SOME },
  epochBumped: { hold: 700, from: 0.05, maxShown: SOME },
  configEpochSet: { hold: 300, from: 0.1, maxShown: SOME },

  // Replication.
  failoverStarted: { hold: 800, from: 0.02 },
  failoverAborted: { hold: 800, from: 0.02 },
  becameReplica: { hold: 800, from: 0.02 },
  becameMaster: { hold: 800, from: 0.02 },
  saved: { hold: 0 },
  aofRewritten: { hold: 0 },
  loaded: { hold: 800, from: 0.02 },
  fullResync: { hold: 1000, from: 0.02 },
  partialResync: { hold: 800, from: 0.02 },
  replicaLinkUp: { hold: 500, from: 0.05, maxShown: SOME },
  replicaLinkDown: { hold: 0, maxShown: SOME },
  copyUnreadable: { hold: 1000, from: 0.02 },
  outputLimitReached: { hold: 1000, from: 0.02 },

  // Clients.
  redirected: { hold: 3000, from: FLIGHT_PACE, maxShown: FIRST }, // there, back, and on to the right node
  redirectFollowed: { hold: 0, maxShown: FIRST },
  reply: { hold: 600, from: 0.02 },
  pushed: { hold: 600, from: 0.02 },
  socketOpened: { hold: 0, maxShown: NEVER }, // programs connect by the thousand
  socketSaid: { hold: 0, maxShown: NEVER },
  socketReply: { hold: 0, maxShown: NEVER },
  socketCopied: { hold: 0, maxShown: NEVER },
  socketGarbled: { hold: 0, maxShown: FIRST },
  socketEnded: { hold: 0, maxShown: NEVER },
  socketClosed: { hold: 0, maxShown: FIRST },
  busDeed: { hold: 0, maxShown: NEVER },
  busSought: { hold: 0, maxShown: NEVER },
  busRefused: { hold: 0, maxShown: FIRST },
  busHeard: { hold: 0, maxShown: NEVER },
  busClosed: { hold: 0, maxShown: FIRST },
  clientTimeout: { hold: 0, maxShown: FIRST },
  clientRefused: { hold: 0, maxShown: FIRST },
  clientDisconnected: { hold: 0, maxShown: FIRST },
  clientError: { hold: 500, from: 0.05, maxShown: FIRST },
  gaveUp: { hold: 400, from: 0.05, maxShown: FIRST },
  slotTableUpdated: { hold: 0, maxShown: SOME },
  foundMaster: { hold: 600, from: 0.05, maxShown: FIRST },
  staleRead: { hold: 2400, from: 0.02, maxShown: FIRST },
  writeAcknowledged: { hold: 0, maxShown: NEVER }, // the counter shows it
  replicasCounted: { hold: 0, maxShown: NEVER }, // the reply says it
  operatorSaid: { hold: 0, maxShown: NEVER }, // it is shown in the terminal
  conversionStep: { hold: 1600 },
  clientsReconfigured: { hold: 0 },
  operatorDone: { hold: 600, from: 0.05 },
  typed: { hold: 0 }, // a terminal gets its reply at once: see answering.ts
  prompted: { hold: 0, maxShown: NEVER },
  answered: { hold: 0, maxShown: NEVER },
  printed: { hold: 0, maxShown: NEVER },
  hungUp: { hold: 0, maxShown: NEVER },
  writeLost: { hold: 900, from: 0.02, maxShown: FIRST },
  violation: passing,
};

export const weightOf = (type: NoteType): Weight => weights[type] ?? action;
