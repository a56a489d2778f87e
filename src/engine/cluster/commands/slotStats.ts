// CLUSTER SLOT-STATS: the number of keys in each slot of this node's shard. Source: SPEC S34; clusterSlotStatsCommand.
// Boundary: the figures of cluster-slot-stats-enabled (processor time, bytes) are not simulated.
import { SLOTS, countKeysInSlot } from '../../server';
import { parseLong } from '../../server/commands/integers';
import type { Reply } from '../../server/reply';
import { array, bulk, error, integer, map } from '../../server/reply';
import { myShard } from '../cluster';
import { eachRange, slotsOf } from '../slots';
import type { NodeCall, NodeCommand } from './subcommand';
import { INVALID_SLOT, SYNTAX_ERROR, parseSlot, subcommand, wrongArguments } from './subcommand';

type Counted = readonly [slot: number, keys: number];

function slotStats(call: NodeCall): Reply {
  const { argv, process } = call;
  const all: Counted[] = [];
  eachRange(slotsOf(process.cluster.ownership, myShard(process.cluster)), (first, last) => {
    for (let slot = first; slot <= last; slot++) all.push([slot, countKeysInSlot(process.server, slot)]);
  });
  const how = argv[2]?.toLowerCase();
  if (how === 'slotsrange' && argv.length === 5) return inRange(all, argv);
  return how === 'orderby' ? inOrder(all, argv) : wrongArguments(argv);
}

const replyOf = (counted: readonly Counted[]): Reply =>
  array(counted.map(([slot, keys]) => array([integer(slot), map([[bulk('key-count'), integer(keys)]])])));

function inRange(all: readonly Counted[], argv: readonly string[]): Reply {
  const [first, last] = [parseSlot(argv[3] ?? ''), parseSlot(argv[4] ?? '')];
  if (first === null || last === null) return INVALID_SLOT;
  if (first > last) return error(`ERR Start slot number ${first} is greater than end slot number ${last}`);
  return replyOf(all.filter(([slot]) => slot >= first && slot <= last));
}

/** S34. The fullest slots come first, and equal ones in the order of their numbers. */
function inOrder(all: readonly Counted[], argv: readonly string[]): Reply {
  if (argv[3]?.toLowerCase() !== 'key-count') return error('ERR Unrecognized sort metric for ORDERBY.');
  const limits: number[] = [];
  const signs: number[] = [];
  for (let i = 4; i < argv.length; i++) {
    const word = argv[i]?.toLowerCase();
    if (word === 'limit' && i + 1 < argv.length) {
      const limit = Number(parseLong(argv[++i] ?? '') ?? 0);
      if (limit < 1 || limit > SLOTS)
        return error('ERR Limit has to lie in between 1 and 16384 (maximum number of slots).');
      limits.push(limit);
    } else if (word === 'asc' || word === 'desc') signs.push(word === 'asc' ? 1 : -1);
    else return SYNTAX_ERROR;
    if (limits.length > 1 || signs.length > 1)
      return error('ERR Multiple filters of the same type are disallowed.');
  }
  return replyOf(all.toSorted((a, b) => (signs[0] ?? -1) * (a[1] - b[1])).slice(0, limits[0]));
}

export const slotStatsCommand: NodeCommand = subcommand('slot-stats', slotStats);
