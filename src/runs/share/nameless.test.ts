// What leaves the page of somebody's own cluster unless they want otherwise: no name, no address, and the same story.
import { expect, test } from 'vitest';
import { create, isConfigError, parseConfig } from '../../engine';
import type { Instant, TimedAction } from '../../engine/record';
import { nameless } from './nameless';
import type { SharedRun } from './run';

const config = parseConfig({
  'cluster-node-timeout': 1000,
  servers: [
    { name: 'cache-0', ip: '10.155.161.1', port: 6379, zone: 'seoul', slots: [[0, 8191]] },
    { name: 'cache-1', ip: '10.155.161.11', port: 6379, zone: 'busan', slots: [[8192, 16_383]] },
    { name: 'cache-10', ip: '10.155.161.12', port: 6379, zone: 'busan', slots: [] },
    { name: 'cache-2', ip: 'fd42::61', port: 6379, zone: 'seoul', master: 'cache-1' },
  ],
});
if (isConfigError(config)) throw new Error(config.value);

const at = (ms: number, action: TimedAction['action']): TimedAction => ({
  at: (ms * 1000) as Instant,
  action,
});
const run: SharedRun = {
  rules: 3,
  config,
  seed: 5,
  timeline: [
    at(10, { type: 'command', id: 'cache-1', argv: ['SET', 'cache-1', 'at 10.155.161.11:6379'] }),
    at(20, { type: 'type', id: 't1', line: 'redis-cli -h 10.155.161.1 -p 6379' }),
    at(30, { type: 'kill', id: 'zone-busan' }),
  ],
  at: 5_000_000,
  hash: '0123456789abcdef',
  view: { playing: true, speed: 1, director: true, selection: 'cache-2', panels: [] },
};

test('names, addresses and zones are replaced, also in commands and in what was typed', () => {
  const text = JSON.stringify(nameless(run));
  for (const word of ['cache', '155', 'fd42', 'seoul', 'busan']) expect(text).not.toContain(word);
  expect(nameless(run).timeline.map(({ action }) => action)).toEqual([
    { type: 'command', id: 'n2', argv: ['SET', 'n2', 'at 10.0.0.2:6379'] },
    { type: 'type', id: 't1', line: 'redis-cli -h 10.0.0.1 -p 6379' },
    { type: 'kill', id: 'z2' },
  ]);
  expect(nameless(run).view.selection).toBe('n4');
});

test('the same servers fall', () => {
  const killed = ({ config: world, seed, timeline }: SharedRun): readonly number[] => {
    const simulation = create(world, seed);
    for (const { at: instant, action } of timeline) {
      simulation.runUntil(instant);
      simulation.act(action);
    }
    return simulation.survey().nodes.flatMap(({ process, index }) => (process === 'dead' ? [index] : []));
  };
  expect(killed(nameless(run))).toEqual(killed(run));
  expect(killed(run)).toEqual([1, 2]);
});
