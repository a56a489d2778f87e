// The same world on another version: the engine accepts every action that it accepted before.
import { expect, test } from 'vitest';
import { create } from '../../engine';
import type { Config } from '../../engine/config';
import type { Action, Instant } from '../../engine/record';
import { versions } from '../../engine/versions';
import { changedActions, openingOn } from './version';

const actions: readonly Action[] = [
  { type: 'kill', id: 'n1' },
  { type: 'restart', id: 'n1', version: 'valkey-9.1' },
  { type: 'add', version: 'valkey-9.1' },
];
const timeline = actions.map((action, i) => ({ at: (i * 1000) as Instant, action }));
const changes = { 'redis-7.0': 2, 'redis-8.8': 2, 'valkey-9.1': 0 };

test.each(versions.flatMap((version) => [null, 'three-masters'].map((preset) => [version, preset] as const)))(
  'on %s, the servers that a link starts have that version, with the preset %s',
  (version, preset) => {
    const before = { config: { masters: 3, replicas: 1 }, seed: 7, timeline, from: 0, preset };
    const after = openingOn(before, version, null);
    const run = create(after.config as Partial<Config>, after.seed);
    for (const { at, action } of after.timeline) {
      run.runUntil(at);
      expect(run.act(action)).toBeNull();
    }
    expect(run.survey().nodes.map((node) => node.version)).toEqual(Array(7).fill(version));
    expect(changedActions(before, after)).toBe(changes[version]);
  },
);
