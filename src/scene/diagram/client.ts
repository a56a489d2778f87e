// Everything that the stage shows of a client: its command, its request and the answer as rays, and the key's slot.
// Boundary: pure.
import { centreOf } from './centre';
import { raysOf } from './exchange';
import type { Drawn } from './pill';
import { slotAngle } from './geometry';
import type { Scene } from './shapes';
import type { Cut, Exchange } from './stage';

type ClientShapes = Pick<Scene, 'rays' | 'pills' | 'mark' | 'centre'>;

/** `quiet`: only the command stays, because something else is more important now. */
export const clientShapes = (
  exchange: Exchange | null,
  quiet: boolean,
  drawn: Drawn,
  cuts: readonly Cut[] = [],
): ClientShapes => ({
  ...raysOf(quiet ? null : exchange, drawn, cuts),
  mark: exchange?.slot == null ? null : { key: exchange.key ?? '', angle: slotAngle(exchange.slot + 0.5) },
  centre: centreOf(exchange, drawn),
});
