// Which failover a comparison times, in real runs with sentinels.
import { expect, test } from 'vitest';
import { create, parseConfig } from '../../../engine';
import type { Action, Config, Note, TimedAction } from '../../../engine';
import { createHost } from '../../../worker/host';
import { comparedFailoverTime } from './comparedFailoverTime';

const config = parseConfig({
  deployment: 'sentinel',
  masters: 1,
  replicas: 2,
  rate: 0,
  'down-after-milliseconds': 500,
  'failover-timeout': 3000,
  parameters: { 'enable-debug-command': 'yes' },
}) as Config;

/** Returns the notes that the page has after 20 s. Each action comes with its time in seconds. */
function notesAfter(...actions: [number, Action][]): readonly Note[] {
  const notes: Note[] = [];
  const host = createHost({
    post: (message) => message.type === 'frame' && notes.push(...message.frame.notes),
    create,
    wall: { now: () => 0, sliceMs: 12, share: 0 },
  });
  const timeline = actions.map(([seconds, action]) => ({ at: seconds * 1e6, action }) as TimedAction);
  host.receive({ type: 'open', run: 1, config, seed: 7, timeline, from: 20e6 });
  host.receive({ type: 'tick', run: 1, elapsed: 1 });
  return notes;
}

test('a failover after a false alarm is not timed, and the next one is timed from its fault', () => {
  const sleep: Action = { type: 'command', id: 'n1', argv: ['DEBUG', 'SLEEP', '3'] };
  const notes = notesAfter([1, sleep]);
  expect(comparedFailoverTime(notes, 0)).toBe('unknown');
  const id = notes.find(({ type }) => type === 'becameMaster')?.process ?? '';
  expect(comparedFailoverTime(notesAfter([1, sleep], [16, { type: 'kill', id }]), 0)).toBeGreaterThan(
    500_000,
  );
});

test('a forced failover is timed from its request', () => {
  const notes = notesAfter([1, { type: 'command', id: 's1', argv: ['SENTINEL', 'FAILOVER', 'mymaster'] }]);
  expect(comparedFailoverTime(notes, 0)).toBeLessThan(500_000);
  expect(comparedFailoverTime(notes, 15e6)).toBeNull();
});
