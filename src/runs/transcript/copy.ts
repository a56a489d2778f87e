// A run as a transcript: its world, its timeline as `at` lines, and how far it went. Running that gives the same run.
// Source: the transcript format. Boundary: commands do not wait for replies here; the timeline has the instant of each.
import { printTime } from './quantities';
import type { Triple } from './script';
import { printTimed } from './timed';
import { printWorld } from './world';

/** Line by line, since a served run may take seconds. */
export function* linesOfRun({ config, seed, timeline, end }: Triple, comment?: string): Generator<string> {
  for (const line of comment?.split('\n') ?? []) yield `# ${line}\n`;
  yield `${printWorld({ config, seed })}\n`;
  for (const timed of timeline) yield `at ${printTimed(timed)}\n`;
  yield `run until=${printTime(timeline.reduce<number>((latest, { at }) => Math.max(latest, at), end))}\n`;
}

export const copyRun = (triple: Triple, comment?: string): string =>
  [...linesOfRun(triple, comment)].join('');
