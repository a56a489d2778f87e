// What an observer sees of a sentinel: its own belief, with names for addresses. Source: SPEC chapter Q. Boundary: reads only.
import type { Address } from '../kernel/process.ts';
import { currentAddress, promotedOf } from './currentMaster.ts';
import { isUntried, linkOf } from './linkState.ts';
import { instancesOf, isFailingOver } from './state.ts';
import type { Master, SentinelState } from './state.ts';
import { votesFor, votesNeeded } from './tally.ts';

/** The observer's name for a process by its address, and for a sentinel by its id. */
export interface Names {
  at(address: Address): string;
  ofId(id: string): string;
}

/** Reports on the first group that the sentinel watches. `SentinelView` explains the fields. */
export function reportOf(sentinel: SentinelState, names: Names) {
  const [master] = sentinel.masters.values();
  const { myId: id, tilt } = sentinel;
  const currentEpoch = Number(sentinel.currentEpoch);
  const nothing = { id, currentEpoch, tilt, configEpoch: 0, follows: null, verdicts: [], quorum: 0 };
  if (master === undefined)
    return { ...nothing, knownReplicas: 0, knownSentinels: 0, vote: null, failover: null };
  return {
    ...nothing,
    configEpoch: Number(master.configEpoch),
    follows: names.at(currentAddress(master)),
    isUnanswered: isUnanswered(sentinel, master),
    verdicts: verdictsOf(master, names),
    quorum: master.quorum,
    knownReplicas: master.replicas.size,
    knownSentinels: master.sentinels.size,
    vote:
      master.leader === null ? null : { for: names.ofId(master.leader), epoch: Number(master.leaderEpoch) },
    failover: failoverOf(sentinel, master, names),
  };
}

/** How long a ping must wait to count as unanswered, ms. A younger one may just be on its way. */
const PATIENCE = 250;

/**
 * Whether the server that a sentinel names as the master had left a ping unanswered at its last tick. A
 * closed connection alone is no sign: a promotion closes them all.
 */
function isUnanswered(sentinel: SentinelState, master: Master): boolean {
  const followed = currentAddress(master) === master.address ? master : (promotedOf(master) ?? master);
  const link = linkOf(sentinel, followed);
  if (link.waitingSince === 0 || isUntried(link, sentinel)) return false;
  return sentinel.previousAt - link.waitingSince > PATIENCE;
}

const verdictsOf = (master: Master, names: Names) =>
  instancesOf(master)
    .filter(({ sdown }) => sdown)
    .map((instance) => ({
      about: names.at(instance.address),
      sdown: true,
      odown: instance.role === 'master' && instance.odown,
    }));

function failoverOf(sentinel: SentinelState, master: Master, names: Names) {
  if (!isFailingOver(master)) return null;
  const promoted = promotedOf(master);
  return {
    state: master.failover,
    epoch: Number(master.failoverEpoch),
    votes: votesFor(sentinel, master, sentinel.myId),
    needed: votesNeeded(master),
    promoted: promoted === null ? null : names.at(promoted.address),
  };
}
