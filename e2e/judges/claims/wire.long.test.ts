// Captions, the centre and details in runs that random ones rarely reach. The judges agree with each screen.
import { expect, test } from 'vitest';
import { create } from '../../../src/engine';
import type { Config, Duration, Instant, Note, TimedAction } from '../../../src/engine';
import { checkClaims } from '../checkClaims';
import { actionOf, tapOf } from '../randomRun';
import type { RandomRun } from '../randomRun';
import { captions } from './captions';
import { centre } from './centre';
import { details } from './details';

/** One line every two seconds; an empty one waits. */
function scripted(config: Partial<Config>, lines: readonly string[]): RandomRun {
  const [notes, timeline]: [Note[], TimedAction[]] = [[], []];
  const simulation = create({ rate: 5, ...config }, 7);
  let done = 0;
  function step(until: number): boolean {
    const due = (done + 1) * 2_000_000;
    const end = Math.min(until, due) as Instant;
    if (simulation.step(end)) return true;
    simulation.runUntil(end);
    if (end < due) return true;
    const line = lines[done++];
    if (line && simulation.act(actionOf(line)) === null) timeline.push({ at: end, action: actionOf(line) });
    return line !== undefined;
  }
  return { simulation, notes, timeline, step, tap: tapOf(simulation, (note) => notes.push(note)) };
}

const slow = { latency: 100_000 as Duration, 'cluster-node-timeout': 1500 };

test.each<[kind: string, config: Partial<Config>, lines: string[]]>([
  ['captions/handover', {}, ['link n4 n1 latency=1s', 'node n4 CLUSTER FAILOVER']],
  ['captions/update', slow, ['kill n1', '', '', 'cut n1 | n4', 'restart n1']],
  [
    'captions/fail',
    slow,
    ['link n2 n6 latency=5s', 'link n3 n6 latency=5s', 'freeze n4', '', 'thaw n4', 'kill n5', '', ''],
  ],
  // Each sentinel votes for itself, so no answer is a yes.
  [
    'captions/sentinel:voteRequest',
    { deployment: 'sentinel', latency: 300_000 as Duration, 'down-after-milliseconds': 2000 },
    ['kill n1', '', '', ''],
  ],
  ['centre/refused', {}, ['kill n1', 'node n1 GET foo']],
  ['details/writesTo', { deployment: 'replication' }, ['unplug n1', 'restart n1 port=7200']],
])('%s is said, and true', (kind, config, lines) => {
  const reached = new Map<string, number>();
  expect(checkClaims(scripted(config, lines), [captions, centre, details], reached)).toEqual([]);
  expect([...reached.keys()]).toContain(kind);
});
