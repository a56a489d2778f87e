// English: how to end the move of a slot without losing keys.
import type { Finding } from '../../findings/findings';
import type { ToDo } from '../findings';
import { sentences } from '../../../i18n/sentences';
import { list } from '../../../i18n/en/format';

export const fixMayDelete =
  'Do not use redis-cli --cluster fix: it can delete the keys that have not moved yet.';

export const reopenMove =
  'Keys that had moved to a replaced target come back only if you open the move again (SETSLOT IMPORTING on its successor, MIGRATING on the source) and then end it.';

export const inSafeOrder =
  'MIGRATE all keys that are left on the source, and only then send SETSLOT NODE to the target and the source.';

const leftover = (from: string): string =>
  `${from} no longer has these slots. This takes away the marks that are left, and deletes no key.`;

const closeFirst = ({ stranded, slots, from, to, others = [] }: Finding<'openSlots'>): string | false =>
  stranded === 'stale' &&
  `First send CLUSTER SETSLOT ${slots[0]?.[0]} STABLE to ${list([to, ...others])}, and wait until its CLUSTER NODES gives the slot to ${from}.`;

const busyKey = (taker: string, giver: string): string =>
  `BUSYKEY means that both have a key: keep the right value on ${taker}, and delete the other on ${giver} with ASKING and DEL.`;

function undoMove(move: Finding<'openSlots'>): ToDo {
  const { slots, from, drained = [] } = move;
  const [slot, last, to] = [slots[0]?.[0], slots.at(-1)?.[1], list(drained)];
  return {
    todo: sentences(
      closeFirst(move),
      `${to} may be unable to read the keys of ${from}: the versions differ, and MIGRATE then fails with “DUMP payload version or checksum are wrong”. Stop any reshard, and undo the move.`,
      `Clients may have made new keys on ${to}, and do not find them until they are back, so stop their writes if you can.`,
      'Give MIGRATE the keys that GETKEYSINSLOT lists, and repeat both until it lists none. If there is a password, put AUTH and the password before KEYS.',
    ),
    afterwards: sentences(
      busyKey(from, to),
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
      todo:
        gone && mend.length > 0
          ? `One side is gone. This leaves the slots with the other one. ${reopenMove}`
          : `This text does not show one running owner of these slots. Paste CLUSTER NODES of every master. ${fixMayDelete}`,
    };
  const extra = move.drained && list(move.drained);
  const [slot, last] = [slots[0]?.[0], slots.at(-1)?.[1]];
  return {
    todo: sentences(
      closeFirst(move),
      replaced,
      extra !== undefined &&
        `More than one master may have got keys. This brings all of them to ${newOwner.name}, first those of ${extra}.`,
      'If no reshard is running, move the remaining keys: give MIGRATE those that GETKEYSINSLOT lists, and repeat both until it lists none. If there is a password, put AUTH and the password before KEYS.',
    ),
    afterwards: sentences(
      extra !== undefined &&
        `${busyKey(newOwner.name, extra)} When no key is left there, send CLUSTER SETSLOT ${slot} STABLE to ${extra}.`,
      `Only then send CLUSTER SETSLOT ${slot} NODE ${newOwner.id} to ${newOwner.name}, and then to ${from}. Sent earlier, it makes ${from} delete the keys that are left.`,
      slot !== last && 'Do the same for each other slot.',
      'redis-cli --cluster fix can delete them, too, so do not use it here.',
      'If MIGRATE refuses the DUMP payload version, change no owner: add INFO server of each end.',
    ),
  };
}

export const dropImportMark =
  'Before the start, find the line with “myself” in its nodes.conf, and delete each part in square brackets of the form [SLOT-<-NODE_ID] at its end. Such a part marks a slot that the server was importing: with it, Valkey can take the shard back with old data, and wipe its successor.';
