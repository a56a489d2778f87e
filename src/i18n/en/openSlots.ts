// English: how to end the move of a slot without losing keys.
import type { Finding } from '../../analysis/topology/findings';
import type { ToDo } from '../findings';
import { sentences } from '../sentences';

/** Goes with every advice to end a move with redis-cli --cluster fix. */
export const fixMayDelete =
  'redis-cli --cluster fix can delete the keys that have not moved yet, and still report success. First run SAVE on both ends and copy the files.';

export const reopenMove =
  'Keys that had moved to a replaced target come back only if you open the move again (SETSLOT IMPORTING on its successor, MIGRATING on the source) and then end it.';

export const inSafeOrder =
  'MIGRATE all keys that are left on the source, and only then send SETSLOT NODE to the target and the source.';

const leftover = (from: string): string =>
  `${from} no longer has these slots. This takes away the marks that are left, and deletes no key.`;

const closeFirst = ({ stranded, slots, from, to }: Finding<'openSlots'>): string | false =>
  stranded === 'stale' &&
  `First send CLUSTER SETSLOT ${slots[0]?.[0]} STABLE to ${to}, and wait until its CLUSTER NODES gives the slot to ${from}.`;

function undoMove(move: Finding<'openSlots'>): ToDo {
  const { slots, from, successor } = move;
  const [slot, last, to] = [slots[0]?.[0], slots.at(-1)?.[1], successor ?? move.to];
  return {
    todo: sentences(
      closeFirst(move),
      `${to} may be unable to read the keys of ${from}: the versions differ, and MIGRATE then fails with “DUMP payload version or checksum are wrong”. Stop any reshard, and undo the move.`,
      `Clients may have made new keys on ${to}, and do not find them until they are back, so stop their writes if you can.`,
      'Give MIGRATE the keys that GETKEYSINSLOT lists, and repeat both until it lists none. If there is a password, put AUTH and the password before KEYS.',
    ),
    afterwards: sentences(
      `BUSYKEY means that both have a key: keep the right value on ${from}, and delete the other on ${to} with ASKING and DEL.`,
      `Only then send CLUSTER SETSLOT ${slot} STABLE to ${to}.`,
      slot !== last && 'Do the same for each other slot.',
      `Before you move slots to ${to} again, upgrade its replicas and then ${to} itself. Do not use redis-cli --cluster fix here.`,
    ),
  };
}

/** Where the commands can be given, or the old target must run first. */
export function endMove(move: Finding<'openSlots'>): ToDo {
  const { slots, from, to, gone, successor, newOwner, mend } = move;
  if (move.isUndone) return undoMove(move);
  if (move.isLeftover) return { todo: leftover(from) };
  if (successor === null)
    return {
      todo: `${to} has no slots any more, and its successor, if it has one, has the keys that have moved. Start ${to} again, and paste the cluster again to get the commands. ${reopenMove}`,
    };
  const replaced =
    successor !== undefined &&
    `${successor} has replaced ${to}, and has the keys that have moved. This opens the move again with ${successor}.`;
  if (!newOwner)
    return {
      todo: sentences(
        replaced ||
          (gone
            ? `One side is gone. This leaves the slots with the other one. ${reopenMove}`
            : 'If no reshard is running, this closes the slots.'),
        mend.some(({ argv }) => argv[2] === 'fix') && fixMayDelete,
      ),
    };
  const [slot, last] = [slots[0]?.[0], slots.at(-1)?.[1]];
  return {
    todo: sentences(
      closeFirst(move),
      replaced,
      'If no reshard is running, move the remaining keys: give MIGRATE those that GETKEYSINSLOT lists, and repeat both until it lists none. If there is a password, put AUTH and the password before KEYS.',
    ),
    afterwards: sentences(
      `Only then send CLUSTER SETSLOT ${slot} NODE ${newOwner.id} to ${newOwner.name}, and then to ${from}. Sent earlier, it makes ${from} delete the keys that are left.`,
      slot !== last && 'Do the same for each other slot.',
      'redis-cli --cluster fix can delete them, too, so do not use it here.',
    ),
  };
}

export const dropImportMark =
  'Before the start, delete any mark such as [3300-<-id] from its own line in its nodes.conf: with one, Valkey can take the shard back with old data, and wipe its successor.';
