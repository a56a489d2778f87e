// Collects the commands with which redis-cli moves one slot. The sequence diagram shows a reshard by a single
// slot, so that the steps of different slots do not mix.
import { keySlot } from '../../engine';
import type { Note } from '../../engine';
import type { RecordedMessage } from './types';

export interface TracedSlotMove {
  readonly slot: number;
  /** The SETSLOT commands to source and target, and the first MIGRATE. */
  readonly requests: RecordedMessage[];
}

const argvOf = ({ message }: RecordedMessage): readonly string[] =>
  message.kind === 'request' ? message.argv : [];

/**
 * Returns the slot move that is in progress after a request of redis-cli, or null. SETSLOT IMPORTING starts a
 * new move, and its later steps are appended to `move`.
 */
export function trackSlotMove(move: TracedSlotMove | null, request: RecordedMessage): TracedSlotMove | null {
  const [command, subcommand, slot, how] = argvOf(request)
    .slice(0, 4)
    .map((word) => word.toLowerCase());
  if (subcommand === 'setslot' && how === 'importing') return { slot: Number(slot), requests: [request] };
  if (move === null) return null;
  const { requests } = move;
  const isAtEnd = how === 'migrating' || requests.some(({ to }) => to === request.to);
  const isFirstKey =
    command === 'migrate' && argvOf(requests.at(-1) ?? request)[3]?.toLowerCase() === 'migrating';
  if (isFirstKey || (subcommand === 'setslot' && Number(slot) === move.slot && isAtEnd))
    requests.push(request);
  return move;
}

export function isNoteOfSlotMove({ slot }: TracedSlotMove, note: Note): boolean {
  if (note.type === 'keyMigrated') return keySlot(note.key) === slot;
  return (
    (note.type === 'slotOpened' && note.slot === slot) ||
    (note.type === 'slotsAssigned' && note.slots === `${slot}`)
  );
}
