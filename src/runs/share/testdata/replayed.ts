// A stored run at its instant: its hash, and what its terminals have shown.
import { create } from '../../../engine';
import { formatReply } from '../../../engine/printing';
import type { Instant, Note } from '../../../engine/record';
import type { SharedRun } from '../run';

export function replayed({
  config,
  seed,
  timeline,
  at,
}: Pick<SharedRun, 'config' | 'seed' | 'timeline' | 'at'>) {
  let screen = '';
  const note = (each: Note): void => {
    if (each.type === 'prompted') screen += each.prompt;
    if (each.type === 'typed') screen += `${each.line}\n`;
    if (each.type === 'printed') screen += `${each.text}\n`;
    if (each.type === 'answered') screen += `${formatReply(each.reply, each.argv, each.output)}\n`;
  };
  const simulation = create(config, seed, { listener: { note } });
  for (const timed of timeline.filter((each) => each.at <= at)) {
    simulation.runUntil(timed.at);
    simulation.act(timed.action);
  }
  simulation.runUntil(at as Instant);
  return { screen: `${screen.trimEnd()}\n`, hash: simulation.hash() };
}
