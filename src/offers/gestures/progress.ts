// The status lines of a drag and drop: how far a slot move or a replica's switch has come, and what it has
// left behind. Pure.
import type { AnswerTo } from '../../engine/index.ts';
import { versionName } from '../../engine/versions/index.ts';
import type { GestureTexts } from '../../i18n/texts/stage/gestures.ts';
import { MAKE_CLUSTER, SCALE_IN } from '../../runs/timeline/growth.ts';
import type { ServerView } from '../../story/state/run.ts';
import { findOpenSlot } from './gestures.ts';
import { migrationLines } from './migrationResult.ts';
import type { OfferContext } from '../actions/offer.ts';
import { MOVE_SLOTS, isAtomicMove, actionShellLine } from '../actions/shellLines.ts';
import { moveShellLines } from '../actions/moveShellLines.ts';
import type { MoveShellLines } from '../actions/moveShellLines.ts';
import { unreadableMoves } from '../available/versionOffers.ts';
import { parseSlotRanges } from '../../runs/slotRanges.ts';

type ReshardStatus = AnswerTo<{ readonly kind: 'reshard' }>;

/** How many slots must have moved before the remaining time is estimated. */
const MIN_SLOTS_FOR_ESTIMATE = 20;

/** Returns the status line of a slot move: its progress and the time left, or how it ended. */
export function reshardText(
  { state, slots, total, keys, argv, timeLeft = 0 }: ReshardStatus,
  texts: GestureTexts,
): string {
  if (state === 'stopped' && isAtomicMove(argv)) return texts.unwatched(slots, keys);
  if (state !== 'running') return texts.ended[state](slots, keys);
  if (total === null) return argv[0] === MAKE_CLUSTER ? texts.converting : texts.reading;
  const seconds = slots < MIN_SLOTS_FOR_ESTIMATE ? 0 : Math.round(timeLeft / 10_000_000) * 10;
  return texts.running(slots, total, keys) + (seconds > 10 ? ` · ${texts.timeLeft(seconds)}` : '');
}

/**
 * Returns the hint to press Play for a reshard that has not begun, or null. A pause later in the reshard gets
 * no hint, since the extra line would take room from the ring.
 */
export const reshardPausedText = (
  { total, slots, echoed }: ReshardStatus,
  texts: GestureTexts,
): string | null => (total === null && slots === 0 && !echoed ? texts.paused : null);

/** The estimated total duration above which a slot move's status says that it is slow. */
const SLOW_RESHARD_US = 300_000_000;

const isSlowReshard = ({ slots, total, timeLeft = 0 }: ReshardStatus): boolean =>
  total !== null && slots >= MIN_SLOTS_FOR_ESTIMATE && timeLeft * total > SLOW_RESHARD_US * (total - slots);

/**
 * Returns the extra lines below a reshard's status: that the reshard is slow, or why it ended and which slot
 * it left open. The error message of redis-cli is not among them.
 */
export function reshardRemarks(
  status: ReshardStatus,
  context: OfferContext,
  texts: GestureTexts,
): readonly string[] {
  const { state, argv, error, down } = status;
  if (state === 'running') return isSlowReshard(status) ? [texts.slow] : [];
  const open = findOpenSlot(context);
  const [move] = error.includes('DUMP payload version') ? unreadableMoves(context) : [];
  return [
    down && texts.wentDown[down.end](down.name),
    state === 'stopped' && isAtomicMove(argv) && texts.goesOn,
    move &&
      texts.cannotRead(move.target.name, versionName(move.target.version), versionName(move.source.version)),
    open && texts.leftOpen(open.slot, open.nodes),
  ].flatMap((note) => (note ? [note] : []));
}

/**
 * Returns the shell commands that would perform this slot move on real servers. For a scale-out, they are the
 * commands sent so far.
 */
export function reshardCommands(
  status: ReshardStatus,
  context: OfferContext,
  texts: GestureTexts,
): MoveShellLines {
  const { argv, sent, migrated } = status;
  if (argv[0] === MAKE_CLUSTER || argv[0] === SCALE_IN) return { slot: null, lines: status.echoed ?? [] };
  if (!sent) return moveShellLines(status, context, texts);
  const meetings = sent.met.map((address) =>
    actionShellLine(
      { type: 'command', id: argv[1] ?? '', argv: ['CLUSTER', 'MEET', ...address.split(/[:@]/, 2)] },
      context,
    ),
  );
  const moves = sent.moves.flatMap(({ from, to, slots, isAtomic }) => {
    if (isAtomic) return migrationLines({ moves: [{ from, to, ranges: parseSlotRanges(slots) }] }, context);
    const byHand = [MOVE_SLOTS, from, slots, '--cluster-from', from, '--cluster-to', to];
    return [...moveShellLines({ argv: byHand, migrated }, context, texts).lines, '…'];
  });
  return { slot: null, lines: [...new Set([...meetings, ...moves])] };
}

/**
 * Returns the status line of a replica that was dragged to the master `wanted`. Once the command is answered,
 * it names the node's actual master, since a sentinel may have changed it again.
 */
export function replicaMoveText(
  node: ServerView,
  wanted: string,
  isAnswered: boolean,
  texts: GestureTexts,
): string {
  const { name, master, process, copying, linkUp } = node;
  if (master === null || process !== 'up' || (master !== wanted && !isAnswered))
    return texts.replica.sent(name, wanted);
  if (master !== wanted) return texts.elsewhere(name, wanted, master);
  if (copying !== null) return texts.copying(name, master, Math.floor(copying * 100));
  return texts.replica[linkUp ? 'linked' : 'unlinked'](name, master);
}
