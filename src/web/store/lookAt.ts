// Selects a message on the stage. Most of those on the stage have arrived by then, so time goes back to before the arrival.
import { controls, front } from '.';
import type { PickedMessage } from '../../story/state/picked';
import { linkName, messageName } from '../../story/state/picked';

export function lookAt(message: PickedMessage): void {
  const { from, to, sentAt, arrivesAt } = message;
  controls.pause();
  if (Number.isNaN(arrivesAt)) return controls.select(linkName(from, to)); // it waits behind a cut
  const now = front.frames.current();
  if (!now || now.playing || now.at >= arrivesAt) controls.seek(Math.floor((sentAt + arrivesAt) / 2));
  controls.select(messageName(message));
}
