// A server that is killed during a long command never sends its reply, and a frozen one not before its thaw. In the run that reply is
// under way already, since a command is carried out at once and its time is added to the reply's. Source: SPEC C82, N7.
// Boundary: the run is changed by an action only, so that the timeline replays it.
import { unsentAt } from '../../engine';
import type { Note } from '../../engine/record';
import { actNow, catchUp } from './clock';
import type { WallClock } from './clock';
import type { Line } from './lines';
import { setTimeout } from './realTime';

/** The note of a kill or a loss of power comes while the server is still busy. `end` closes the connection of the real client. */
export function withholdUnsent(
  clock: WallClock,
  lines: ReadonlyMap<number, Line>,
  note: Note,
  end: (line: Line) => void,
): void {
  for (const line of lines.values()) {
    const unsent = line.to === note.process ? unsentAt(clock.simulation.state, line.number) : null;
    if (unsent === null) continue;
    line.intake.silentFrom = Math.min(line.intake.silentFrom, unsent.arrivesAt);
    if (note.type === 'unplugged' || unsent.closedAt === null) continue;
    const { closedAt } = unsent;
    const close = (): void => {
      catchUp(clock);
      if (clock.stopped || !lines.has(line.number)) return;
      const leftMs = (closedAt - clock.simulation.now) / 1000;
      if (leftMs > 0) return void setTimeout(close, leftMs).unref();
      actNow(clock, { type: 'socket', socket: line.number, does: 'close' });
      end(line);
    };
    void Promise.resolve().then(close); // a note comes in the middle of an action
  }
}

/** Hears every note. `release` gets what was withheld from a client: all of it at a thaw, and at a kill only the connection's end. */
export function followFreeze(
  clock: WallClock,
  lines: ReadonlyMap<number, Line>,
  { type, process }: Note,
  release: (note: Note) => void,
): void {
  if (type !== 'frozen' && type !== 'thawed' && type !== 'killed' && type !== 'unplugged') return;
  for (const line of lines.values()) {
    if (line.to !== process) continue;
    const { withheld, intake } = line;
    if (type === 'frozen') {
      const unsent = unsentAt(clock.simulation.state, line.number);
      if (unsent) line.withheld ??= { from: unsent.arrivesAt, notes: [] };
    } else if (withheld) {
      line.withheld = null;
      if (type !== 'thawed') intake.silentFrom = Math.min(intake.silentFrom, withheld.from);
      for (const note of withheld.notes) release(note);
    }
  }
}
