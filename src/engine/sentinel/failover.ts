// A failover, one step a tick: attempt, election, choice of a replica, promotion. reconfigure.ts does the rest.
// Source: SPEC Q7, Q9; sentinelStartFailoverIfNeeded, sentinelFailoverStateMachine and its steps.
import type { NoteNumber } from '../kernel/process.ts';
import { NO_NOTE } from '../kernel/process.ts';
import { promotedOf } from './currentMaster.ts';
import { nameOf, tell, tellOf } from './events.ts';
import { linkOf } from './linkState.ts';
import { unsigned } from './numbers.ts';
import { order, orderHandover } from './order.ts';
import { MAX_DESYNC } from './periods.ts';
import { reconfigureNext } from './reconfigure.ts';
import { selectReplica } from './select.ts';
import { NO_FAILOVER, isFailingOver } from './state.ts';
import type { FailoverState, Master, Replica } from './state.ts';
import type { Turn } from './turn.ts';
import { leaderOf } from './vote.ts';

/** Q7. Takes a new epoch, in which this sentinel stands for election. */
export function startFailover(turn: Turn, master: Master, causes: readonly NoteNumber[]): void {
  const { now, out, sentinel } = turn;
  sentinel.currentEpoch = unsigned(BigInt(sentinel.currentEpoch) + 1n);
  master.failover = 'wait_start';
  master.failoverEpoch = sentinel.currentEpoch;
  const epoch = Number(master.failoverEpoch);
  const before = tell(turn, { type: '+new-epoch', epoch, causes }, String(master.failoverEpoch));
  const note = {
    type: '+try-failover',
    about: nameOf(turn, master),
    epoch,
    causes: [...causes, before],
  } as const;
  master.failoverNote = tellOf(turn, master, note);
  master.failoverStartAt = now + out.random('desync', MAX_DESYNC);
  master.failoverChangedAt = now;
}

/**
 * Q7. Starts a failover if the master is ODOWN, at the earliest twice failover-timeout after the last
 * attempt. Returns whether it did.
 */
export function startFailoverIfNeeded(turn: Turn, master: Master): boolean {
  if (!master.odown || isFailingOver(master)) return false;
  if (turn.now - master.failoverStartAt < Number(master.failoverTimeout) * 2) return false;
  startFailover(turn, master, [master.odownNote]);
  return true;
}

/** Q9. Takes the next step of a failover, by its state. */
export function stepFailover(turn: Turn, master: Master): void {
  switch (master.failover) {
    case 'wait_start':
      return waitStart(turn, master);
    case 'select_slave':
      return select(turn, master);
    case 'send_slaveof_noone':
      return master.coordinated ? sendHandover(turn, master) : sendNoOne(turn, master);
    case 'wait_promotion':
      return abortIfLate(turn, master);
    case 'reconf_slaves':
      return reconfigureNext(turn, master);
    case 'none':
    case 'update_config':
  }
}

function enter({ now }: Turn, master: Master, state: FailoverState): void {
  master.failover = state;
  master.failoverChangedAt = now;
}

/** Q7. Goes on when this sentinel is elected, or after SENTINEL FAILOVER. Gives up when the time for the election is over. */
function waitStart(turn: Turn, master: Master): void {
  const { now, sentinel } = turn;
  const leader = leaderOf(turn, master);
  const about = nameOf(turn, master);
  if (leader?.id !== sentinel.myId && !master.forced) {
    const patience = Math.min(Number(sentinel.periods.election), Number(master.failoverTimeout));
    if (now - master.failoverStartAt <= patience) return;
    abort(turn, master, '-failover-abort-not-elected');
    return;
  }
  const causes = [master.failoverNote, ...(leader?.causes ?? [])];
  master.failoverNote = tellOf(turn, master, {
    type: '+elected-leader',
    about,
    epoch: Number(master.failoverEpoch),
    causes,
  });
  if (sentinel.crashAfter.election) return crash(turn, master.failoverNote);
  enter(turn, master, 'select_slave');
  tellOf(turn, master, { type: '+failover-state-select-slave', about, causes: [master.failoverNote] });
}

/** Q8, Q9. Chooses the replica to promote, or aborts the failover if there is none. */
function select(turn: Turn, master: Master): void {
  const replica = selectReplica(turn.sentinel, master, turn.now);
  if (replica === null) return abort(turn, master, '-failover-abort-no-good-slave');
  const about = nameOf(turn, replica);
  master.failoverNote = tellOf(turn, replica, {
    type: '+selected-slave',
    about,
    causes: [master.failoverNote],
  });
  replica.promoted = true;
  master.promoted = replica.name;
  enter(turn, master, 'send_slaveof_noone');
  tellOf(turn, replica, { type: '+failover-state-send-slaveof-noone', about, causes: [master.failoverNote] });
}

/**
 * Q9. Sends SLAVEOF NO ONE to the chosen replica. Tries again at every tick until failover-timeout is over.
 */
function sendNoOne(turn: Turn, master: Master): void {
  const replica = promotedOf(master);
  if (replica === null || linkOf(turn.sentinel, replica).disconnected) return abortIfLate(turn, master);
  if (!order(turn, replica, null, master.failoverNote)) return;
  awaitPromotion(turn, master, replica);
}

const MIN_HANDOVER_MS = 1000; // ms

/** Q19. Tells the master to hand over to the chosen replica, within what is left of failover-timeout. */
function sendHandover(turn: Turn, master: Master): void {
  const replica = promotedOf(master);
  const left = Number(master.failoverTimeout) - (turn.now - master.failoverChangedAt);
  if (left < MIN_HANDOVER_MS) return abort(turn, master, '-failover-abort-master-timeout');
  if (replica === null || linkOf(turn.sentinel, master).disconnected) return;
  if (orderHandover(turn, master, replica, left)) awaitPromotion(turn, master, replica);
}

function awaitPromotion(turn: Turn, master: Master, replica: Replica): void {
  const about = nameOf(turn, replica);
  tellOf(turn, replica, { type: '+failover-state-wait-promotion', about, causes: [master.failoverNote] });
  enter(turn, master, 'wait_promotion');
}

function abortIfLate(turn: Turn, master: Master): void {
  if (turn.now - master.failoverChangedAt > master.failoverTimeout)
    abort(turn, master, '-failover-abort-slave-timeout');
}

type Abort =
  | '-failover-abort-not-elected'
  | '-failover-abort-no-good-slave'
  | '-failover-abort-slave-timeout'
  | '-failover-abort-master-timeout';

function abort(turn: Turn, master: Master, type: Abort): void {
  tellOf(turn, master, { type, about: nameOf(turn, master), causes: [master.failoverNote] });
  const replica = promotedOf(master);
  if (replica !== null) replica.promoted = false;
  Object.assign(master, NO_FAILOVER, { failoverNote: NO_NOTE, failoverChangedAt: turn.now });
}

/** Q14. Ends the sentinel's process, for SENTINEL SIMULATE-FAILURE. */
export const crash = ({ out }: Turn, cause: NoteNumber): void =>
  out.exit(out.note({ type: 'simulatedFailure', causes: [cause] }));
