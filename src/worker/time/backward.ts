// Where a step leads through time that is known. Notes are found in the log, messages by running again up to the present instant.
// Boundary: finds the instant; the clock goes there.
import type { Note } from '../../engine/record';
import { jumpBefore, runUntil } from '../../runs/timeline';
import { isFinalReply } from './answering';
import { storySoFar } from '../frames/frames';
import type { Side } from '../side';
import { turnsOn } from '../frames/strip';

/** An instant of one of the runs, and the number of the note found there, or 0. */
export interface Found {
  readonly side: Side;
  readonly at: number;
  readonly n: number;
}

type Sides = readonly Side[];

/** The turning point before or after now; null when none is known. */
export function turnBeside(sides: Sides, now: number, back: boolean): Found | null {
  const found = sides.flatMap((side) => {
    const turns = turnsOn(side.framing.strip, side.served?.acted ?? side.player.actions);
    const turn = back ? turns.findLast(({ at }) => at < now) : turns.find(({ at }) => at > now);
    return turn ? [{ side, at: turn.at, n: turn.n }] : [];
  });
  return found.sort((a, b) => (back ? b.at - a.at : a.at - b.at))[0] ?? null;
}

/** The turning point before now, or a later reply to a scenario's script, which ends at `scriptEnd`. */
export function stopBefore(sides: Sides, now: number, scriptEnd: number): Found | null {
  const turn = turnBeside(sides, now, true);
  const reply = noteBefore(sides, Math.min(now, scriptEnd), isFinalReply);
  return reply && reply.at > (turn?.at ?? 0) ? reply : turn;
}

/** The latest note before now that the page shows; the last one where several share an instant. */
export function noteBefore(sides: Sides, now: number, isWanted = (_: Note) => true): Found | null {
  const found = sides.flatMap((side) => {
    const note = storySoFar(side.framing, side.player).findLast((each) => each.at < now && isWanted(each));
    return note ? [{ side, at: note.at, n: note.n }] : [];
  });
  return found.sort((a, b) => b.at - a.at)[0] ?? null;
}

/** When the latest message before now was sent; 0 when there was none. The run is left somewhere before that instant. */
export function messageBefore(side: Side, now: number): number {
  const { player } = side;
  for (let until = now - 1; until > 0;) {
    jumpBefore(player, until);
    const from = player.simulation.now;
    side.sentAt = -1;
    runUntil(player, until);
    if (side.sentAt >= 0) return side.sentAt;
    until = from - 1;
  }
  return 0;
}
