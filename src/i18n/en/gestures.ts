// Growing and shrinking on the stage, in English.
import type { GestureTexts } from '../texts/stage/gestures.ts';
import { count, list, number } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

const slotCount = (n: number): string => count(n, 'slot', 'slots');
const keyCount = (n: number): string => count(n, 'key', 'keys');

export const gestures = (roleNoun: RoleNoun): GestureTexts => ({
  add: 'Add a server',
  boundary: (before, after) => `Boundary between ${before} and ${after}`,
  boundaryAt: (slot) => `at slot ${slot}`,
  keys: 'Arrows and Page Up or Down choose slots. Enter moves them, Escape cancels.',
  preview: (slots, from, to) => `${slotCount(slots)} from ${from} to ${to}`,
  takesAll: (from) => `${from} keeps no slots.`,
  leavesBare: (master) => `${master} is left without a replica.`,
  nextSteps: 'Next steps',
  cancelled: 'Cancelled. Nothing was sent.',
  refusals: {
    busy: () => 'redis-cli --cluster is still at work. Wait for it, or stop it.',
    stopped: (node) => `${node} is not running.`,
    openSlot: (node) => `A slot is still open for a move on ${node}. Repair that first.`,
    migrating: (node) => `${node} is busy with an atomic migration. Wait for it, or cancel it.`,
    needsReplicas: (node) =>
      `${node} refuses writes because of min-replicas-to-write. Add a replica of it first.`,
    unsettled: () => 'Slots can be dragged only while all nodes are well and agree.',
    noTarget: (node) => `Drop ${node} on its new ${roleNoun.master}.`,
    notEmpty: () => `Drop the slots on a ${roleNoun.master} that has none.`,
    outside: (node) => `${node} is not part of the cluster. Add it first.`,
    sentinel: (_, other) => `${other} is a sentinel, and has no data to copy.`,
    already: (node, other) => `${node} is a replica of ${other} already.`,
    replica: (_, other) => `${other} is a replica. In a cluster, only ${roleNoun.masters} have replicas.`,
    noSlots: (_, other) => `${other} has no slots, so there is nothing to copy.`,
    circle: (node, other) => `${other} copies ${node}. They would copy each other.`,
    cut: (node, other) => `The link between ${node} and ${other} is cut.`,
    unready: (node, other) => `The page cannot make ${node} a replica of ${other} now.`,
  },
  undoing: {
    will: 'The sentinels will undo this, once their failover-timeout has passed.',
    may: `Sentinels point the replicas that they know at their own ${roleNoun.master}, so they may undo this.`,
  },
  progress: 'Progress',
  reading: 'Reading the cluster',
  converting: 'Making it a cluster',
  slow: 'Each slot takes several commands. To wait less, raise the playback speed.',
  timeLeft: (seconds) => `about ${number(seconds)} simulated seconds left`,
  running: (slots, total, keys) => `${number(slots)} of ${slotCount(total)}, ${keyCount(keys)} moved`,
  ended: {
    done: (slots, keys) => `Done: ${slotCount(slots)} and ${keyCount(keys)} moved`,
    stopped: (slots, keys) => `Stopped after ${slotCount(slots)} and ${keyCount(keys)}`,
    failed: (slots, keys) => `Failed after ${slotCount(slots)} and ${keyCount(keys)}`,
  },
  unwatched: (slots, keys) => `valkey-cli stopped; ${slotCount(slots)} and ${keyCount(keys)} moved`,
  goesOn: 'Stopping it does not cancel a migration that has begun. CLUSTER CANCELSLOTMIGRATIONS does.',
  wentDown: {
    source: (node) => `The source, ${node}, went down during the move.`,
    target: (node) => `The target, ${node}, went down during the move.`,
  },
  cannotRead: (target, own, other) => `${target} runs ${own} and cannot read keys that come from ${other}.`,
  finish: (slots, to) => `Finish the move: ${slotCount(slots)} to ${to}`,
  leftOpen: (slot, nodes) => `Slot ${slot} is still open on ${list(nodes)}.`,
  paused: 'It runs when you press Play.',
  repairAndFinish: 'Repair the slot and finish the move',
  finishRebalance: 'Finish the move',
  commandFailed: 'The command ended with an error.',
  stop: 'Stop',
  commands: 'Commands',
  byHand: (slot) =>
    `reshard takes only the lowest slots, so these move by hand. Each goes like slot ${slot}:`,
  moreKeys: (more) => `and ${number(more)} more`,
  replica: {
    sent: (node, master) => `${node} was told to copy ${master}`,
    linked: (node, master) => `${node} is a replica of ${master}`,
    unlinked: (node, master) => `${node} follows ${master}, but its link is down`,
  },
  elsewhere: (node, wanted, master) =>
    `${node} was told to copy ${wanted}, but its ${roleNoun.master} is ${master}`,
  copying: (node, master, percent) => `${node} copies the data of ${master}: ${percent} %`,
});
