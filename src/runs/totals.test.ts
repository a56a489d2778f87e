// The totals of load, against what the settings of a run imply and what INFO says.
import { expect, test } from 'vitest';
import { create } from '../engine/index.ts';
import type { Instant, Note } from '../engine/record.ts';
import { inSeconds, printTotals, totalsOf } from './totals.ts';

function after(seconds: number, config: object) {
  const notes: Note[] = [];
  const listener = { note: (note: Note) => void notes.push(note) };
  const simulation = create({ 'command-time': 10_000, connections: 4, ...config }, 7, { listener });
  simulation.runUntil((seconds * 1e6) as Instant);
  return { simulation, notes, totals: totalsOf(simulation, simulation.survey()) };
}

test('half of a server’s capacity is a load of a half, and nothing queues', () => {
  const { totals } = after(4, { deployment: 'standalone', rate: 50 });
  expect(printTotals(totals)).toMatchObject({
    highestLoad: '0.50',
    highestMemoryShare: '0.00',
    keysEvicted: '0',
  });
  expect(totals.requestsWaiting).toBeLessThanOrEqual(1);
  expect(inSeconds(totals).responseTime).toBeCloseTo(0.011, 2);
});

test('with a hot key, the load is that of its master, and the response time that of all requests', () => {
  const { simulation, totals } = after(6, { replicas: 0, rate: 180, distribution: 'hot' });
  const times = simulation.survey().nodes.map(({ load }) => load.responseTime ?? 0);
  expect(totals.highestLoad).toBeCloseTo(1);
  expect(totals.requestsWaiting).toBeGreaterThan(30);
  // It answers 100 of 160 requests a second.
  expect(totals.responseTime / Math.max(...times)).toBeCloseTo(0.63, 1);
});

test('a full server has used its memory, and the evicted keys are those of INFO', () => {
  const parameters = { maxmemory: '3mb', 'maxmemory-policy': 'allkeys-lru' };
  const world = { deployment: 'standalone', rate: 60, reads: 0, 'value-size': 16_000, parameters };
  const { simulation, notes } = after(5, world);
  simulation.act({ type: 'workload', rate: 0 });
  simulation.act({ type: 'command', id: 'n1', argv: ['INFO', 'stats'] });
  simulation.runUntil(6_000_000 as Instant);
  const totals = totalsOf(simulation, simulation.survey());
  expect(totals.highestMemoryShare).toBeGreaterThan(0.95);
  expect(totals.keysEvicted).toBeGreaterThan(0);
  expect(JSON.stringify(notes.findLast(({ type }) => type === 'reply'))).toContain(
    `evicted_keys:${totals.keysEvicted}\\r`,
  );
});
