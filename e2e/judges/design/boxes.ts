// Writes each box of a design as a transcript, and counts its orders from the replies and the servers' lists.
// Boundary: imports nothing of src/design or src/runs/comparison, and reads none of the application's counters.
import { create } from '../../../src/engine/index.ts';
import type { Simulation } from '../../../src/engine/index.ts';
import {
  describeMistake,
  isMistake,
  parseTranscript,
  runTranscript,
} from '../../../src/runs/transcript/index.ts';
import { countsIn, watchReplies } from '../application/orders.ts';
import { tapOf } from '../runs/randomRun.ts';
import { printSketch } from './randomDesign.ts';
import type { Sketch } from './randomDesign.ts';

export interface WrittenBox {
  readonly fault: string;
  readonly zone: string | null;
  readonly transcript: string;
  /** How many orders its rates and times give. */
  readonly requests: number;
}

export function writeBoxes(sketch: Sketch): readonly WrittenBox[] {
  const zones = [...new Set([...sketch.servers.map(({ zone }) => zone), ...sketch.sentinels])].toSorted();
  const transcriptOf = (begin: readonly string[], overAt: number, end: string, settings = ''): string =>
    [
      printSketch(sketch, `app=orders rate=20 ${settings}`),
      'run until=2s',
      ...begin,
      `run until=${overAt}s`,
      end,
      'run for=25s',
    ].join('\n');
  const row = (
    fault: string,
    overAt: number,
    linesOf: (zone: string) => readonly [readonly string[], string],
  ) =>
    zones.map((zone) => {
      const [begin, end] = linesOf(zone);
      return { fault, zone, transcript: transcriptOf(begin, overAt, end), requests: 20 * (overAt + 25) };
    });
  function cutsOf(zone: string): readonly string[] {
    const outside = sketch.sentinels.flatMap((other, index) => (other === zone ? [] : `s${index + 1}`));
    const others = zones.filter((other) => other !== zone);
    return [
      `cut ${zone} | ${others.join(' ')}`,
      ...(outside.length > 0 ? [`cut w1 | ${outside.join(' ')}`] : []),
    ];
  }
  const rush = transcriptOf(['workload rate=240'], 22, 'workload rate=20', 'command-time=10ms connections=4');
  return [
    ...row('crash', 3, (zone) => [[`kill ${zone}`], `restart ${zone}`]),
    ...row('power', 42, (zone) => [[`unplug ${zone}`], `restart ${zone}`]),
    ...(zones.length > 1 ? row('split', 42, (zone) => [cutsOf(zone), 'heal']) : []),
    { fault: 'rush', zone: null, transcript: rush, requests: 20 * 27 + 240 * 20 },
  ];
}

export function countTranscript(transcript: string): ReturnType<typeof countsIn> {
  const script = parseTranscript(transcript);
  if (isMistake(script)) throw new Error(`${describeMistake(script)}\n${transcript}`);
  const simulation: Simulation = create(script.world.config, script.world.seed);
  const confirmed = watchReplies({ simulation, tap: tapOf(simulation, () => {}) });
  const finished = runTranscript(script, { create: () => simulation });
  if (isMistake(finished)) throw new Error(`${describeMistake(finished)}\n${transcript}`);
  return countsIn(simulation, confirmed);
}
