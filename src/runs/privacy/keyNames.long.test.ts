// The playground's key names leave a tutorial's keys free, and do not change the course of a scenario.
import { expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Instant, Note } from '../../engine/index.ts';
import { presetFor, presets, withKeyNames } from '../scenarios/presets.ts';
import type { Preset } from '../scenarios/presets.ts';

const SECOND = 1_000_000;

/** Runs a preset's script, kills n1, and returns all notes. */
function notesOf({ config, seed, timeline }: Preset, typed: readonly string[] = []): readonly Note[] {
  const notes: Note[] = [];
  const run = create(config, seed, { listener: { note: (note) => void notes.push(note) } });
  for (const { at, action } of timeline) {
    run.runUntil(at);
    run.act(action);
  }
  for (const line of typed) run.act({ type: 'command', id: 'c1', argv: line.split(' ') });
  run.runUntil((run.now + 3 * SECOND) as Instant);
  run.act({ type: 'kill', id: 'n1' });
  run.runUntil((run.now + 10 * SECOND) as Instant);
  return notes;
}

test.each(['three-masters', 'grow', 'sentinel'] as const)(
  'HSET user:1 works in the playground’s %s',
  (name) => {
    const said = (preset: Preset) => JSON.stringify(notesOf(preset, ['HSET user:1 name Ada']));
    expect(said(presetFor(name))).toContain('WRONGTYPE');
    expect(said(withKeyNames(presetFor(name)))).not.toContain('WRONGTYPE');
  },
);

// A server expires keys in the order of their names' hashes, so a cache's small events depend on the names.
test.each(presets.filter(({ config }) => config.app !== 'cache'))(
  '$name takes the same course under both namings',
  (preset) => {
    const course = (one: Preset) => notesOf(one).map(({ process, type }) => `${process} ${type}`);
    expect(course(withKeyNames(preset))).toEqual(course(preset));
  },
);
