// Why something does not happen: the conditions, with their numbers. For a replica that does not take over, an election without a
// majority, a command that was redirected or refused.
// Source: SPEC E1 to E7, S11. Boundary: reads only; the rules stay in their own files; refusals.ts has commands.
import { nodeNamed, nodesOf } from '../checkers/world.ts';
import type { SeenNode } from '../checkers/world.ts';
import { clock, iAmMaster, myMaster, quorum } from '../cluster/cluster.ts';
import { deadlines } from '../cluster/election.ts';
import { accusers } from '../cluster/failure.ts';
import { NOBODY } from '../cluster/slots.ts';
import { FAIL, PFAIL, eachNode, hasFlag, isVoter } from '../cluster/table.ts';
import { standingOf } from '../forecast/standing.ts';
import type { Instant } from '../kernel/time.ts';
import type { Note } from '../record.ts';
import { traitsOf } from '../versions/index.ts';
import type { Condition, Voter } from './conditions.ts';
import type { QueriedRun } from './queriedRun.ts';
import { masterOf, ofError } from './refusals.ts';

/**
 * Asks why a note, given by its number, was refused or failed, or why a node, given by its name, does not
 * take over.
 */
export interface WhyNotQuestion {
  readonly kind: 'whyNot';
  readonly about: number | string;
}

export interface SeenWhyNot {
  readonly kind: 'whyNot';
  readonly at: number;
  readonly conditions: readonly Condition[];
}

/**
 * Returns the conditions that explain a refusal or a missing takeover. Null if nothing was refused or failed,
 * or if the reason is not known.
 */
export function readWhyNot({ about }: WhyNotQuestion, looked: QueriedRun): SeenWhyNot | null {
  const note = looked.notes.find(({ n }) => n === about);
  const found = typeof about === 'string' ? ofReplica(about, looked) : note ? conditionsOf(note, looked) : [];
  return found.length > 0 ? { kind: 'whyNot', at: looked.run.now, conditions: found } : null;
}

function conditionsOf(note: Note, looked: QueriedRun): readonly Condition[] {
  switch (note.type) {
    case 'electionRefused':
      return [refused(note, looked)];
    case 'electionExpired': {
      const { epoch, votes, needed, process } = note;
      return [{ what: 'votes', met: false, epoch, votes, needed, voters: votersOf(process, epoch, looked) }];
    }
    case 'redirected':
      return [{ what: 'slotIsHere', met: false, slot: note.slot, owner: note.to, how: note.how }];
    case 'clientError':
      return ofError(note.from, note.error, looked.run);
    case 'reply':
      return note.reply.type === 'error' ? ofError(note.from, note.reply.text, looked.run) : [];
    default:
      return [];
  }
}

function refused(note: Extract<Note, { type: 'electionRefused' }>, { run }: QueriedRun): Condition {
  switch (note.why) {
    case 'dataTooOld':
      return { what: 'dataAge', met: false, age: note.age / 1000, limit: note.limit / 1000 };
    case 'forbidden':
      return { what: 'allowed', met: false };
    case 'noSlots': {
      const seen = nodeNamed(run, note.process);
      return { what: 'masterHasSlots', met: false, master: seen ? masterOf(seen, run) : '', slots: 0 };
    }
  }
}

// ── A replica that does not take over ──────────────────────────────────────────────────────────────────────────

type Run = QueriedRun['run'];

/**
 * Returns the conditions for a replica's takeover, in the order in which stepElection checks them. Those
 * after the first one that is not met are left out.
 */
function ofReplica(name: string, looked: QueriedRun): readonly Condition[] {
  const { run } = looked;
  const seen = nodeNamed(run, name);
  if (!seen || iAmMaster(seen.cluster) || myMaster(seen.cluster) === NOBODY) return [];
  if (seen.status !== 'up') return [{ what: 'runs', met: false, status: seen.status }];
  // E11. A manual failover needs no failed master, and data of any age will do.
  if (seen.cluster.attempt !== null) return seen.cluster.attempt.canStart ? attempt(seen, looked) : [];
  const standing = mayStand(seen, run);
  return standing.every(({ met }) => met) ? [...standing, ...attempt(seen, looked)] : standing;
}

function mayStand(seen: SeenNode, run: Run): readonly Condition[] {
  const { cluster, node } = seen;
  const { table } = cluster;
  const id = myMaster(cluster);
  const master = masterOf(seen, run);
  const held = hasFlag(table, id, FAIL) ? 'fail' : hasFlag(table, id, PFAIL) ? 'pfail' : 'up';
  const reports = accusers(node, id);
  const slots = table.slots[id] as number;
  const { isAllowed, isFresh, age, limit } = standingOf(node, run.now);
  const fails = held === 'fail';
  return [
    { what: 'masterFails', met: fails, master, held, reports, needed: quorum(cluster) },
    { what: 'allowed', met: isAllowed },
    ...(traitsOf(node.server).electsWithoutSlots
      ? []
      : [{ what: 'masterHasSlots', met: slots > 0, master, slots } as const]),
    { what: 'dataAge', met: isFresh, age, limit: limit === Infinity ? null : limit },
  ];
}

function attempt({ name, cluster, node }: SeenNode, looked: QueriedRun): readonly Condition[] {
  const { election } = cluster;
  const now = clock(looked.run.now as Instant);
  const { timeout, retry } = deadlines(node);
  const age = now - election.startsAt;
  if (election.startsAt === 0 || age > retry) return [];
  const left = Math.max(0, -age);
  const { rank, shardRank } = election;
  const delay: Condition = {
    what: 'delay',
    met: left === 0,
    left,
    rank,
    ...(shardRank > 0 && { shardRank }),
  };
  if (!election.asked) return [delay];
  const { epoch } = election;
  const votes = election.votes.length;
  const needed = quorum(cluster);
  const voters = votersOf(name, epoch, looked);
  return [
    delay,
    { what: 'votes', met: votes >= needed, epoch, votes, needed, voters },
    { what: 'inTime', met: age <= timeout, left: Math.max(0, timeout - age), retryIn: retry - age },
  ];
}

const isWordOf = (note: Note, voter: string): note is NonNullable<Voter['word']> =>
  note.process === voter && (note.type === 'voted' || note.type === 'voteRefused');

/** Returns every master with slots in the candidate's table, with its vote or refusal in that epoch. */
function votersOf(candidate: string, epoch: number, { run, notes }: QueriedRun): readonly Voter[] {
  const seen = nodeNamed(run, candidate);
  if (!seen) return [];
  const { table } = seen.cluster;
  const nodes = new Map(nodesOf(run).map((each) => [each.cluster.id, each]));
  const voters: Voter[] = [];
  eachNode(table, (id) => {
    const voter = nodes.get(id);
    if (!voter || !isVoter(table, id)) return;
    const { name, status } = voter;
    const word = notes.findLast(
      (note) => isWordOf(note, name) && note.for === candidate && note.epoch === epoch,
    );
    voters.push({ name, word: (word ?? null) as Voter['word'], status });
  });
  return voters.toSorted((a, b) => Number(a.name.slice(1)) - Number(b.name.slice(1)));
}
