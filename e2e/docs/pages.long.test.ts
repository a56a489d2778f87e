// The reference is up to date, and its examples work. They are read from the pages, as a user would copy them.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { versionName, versions } from '../../src/engine/versions/index.ts';
import { create } from '../../src/engine/index.ts';
import type { Note } from '../../src/engine/index.ts';
import { actionTable } from '../../src/engine/actions/fields.ts';
import type { ActionRow } from '../../src/engine/actions/fields.ts';
import { presets } from '../../src/runs/scenarios/presets.ts';
import {
  isMistake,
  noteToJson,
  parseTranscript,
  readAction,
  runTranscript,
} from '../../src/runs/transcript/index.ts';
import { fillRegions } from './markdown.ts';
import { examples } from './noteExamples.ts';
import { pages } from './pages.ts';

const read = (path: string): string => readFileSync(path, 'utf8');

/** The code blocks of a page from a heading on. */
function blocksAfter(path: string, heading: string): string[] {
  const [, rest = ''] = read(path).split(`# ${heading}\n`);
  return [...rest.matchAll(/^```\w*\n([^]*?)\n```$/gm)].map(([, text = '']) => text);
}

function run(transcript = '') {
  const notes: Note[] = [];
  const script = parseTranscript(transcript);
  const result = isMistake(script) ? script : runTranscript(script, { onNote: (note) => notes.push(note) });
  if (isMistake(result)) throw new Error(`line ${result.line}: ${result.message}\n${transcript}`);
  expect(result.missed).toEqual([]);
  return { ...result, notes };
}

test.each(Object.entries(pages))('%s is up to date (npm run docs)', (path, regions) => {
  expect(read(path)).toBe(fillRegions(read(path), regions));
});

test('a page that has lost a generated region is an error', () => {
  expect(() => fillRegions('# Keys', { keys: 'Space' })).toThrow('expected the regions keys, found none');
});

describe('docs/reference/actions.md', () => {
  const [start] = blocksAfter('docs/reference/actions.md', 'Actions');

  test.each<[string, ActionRow]>(Object.entries(actionTable))(
    'the example of %s runs, and equals its JSON',
    (name, row) => {
      const [lines, json = ''] = blocksAfter('docs/reference/actions.md', name);
      const { triple, notes } = run(
        lines && /^(?:replication|lab)\b/.test(lines) ? lines : `${start}\n${lines}`,
      );
      const [type, does] = name.split(' ');
      const action = triple.timeline.at(-1)?.action;
      expect(action).toMatchObject({ type, ...(does && { does }) });
      expect(readAction(JSON.parse(json))).toEqual(action);
      if (row.note) expect(notes.map((note) => note.type)).toContain(row.note);
    },
  );
});

describe('docs/reference/settings.md', () => {
  const rows = [
    ...read('docs/reference/settings.md').matchAll(
      /^\| `([\w-]+)`(?: \((\w+)\))?[^|]*\|[^|]*\| `(\S+)` \|.*\|$/gm,
    ),
  ];

  test('its examples run', () => {
    const runs = blocksAfter('docs/reference/settings.md', 'Settings').map((transcript) => run(transcript));
    expect(runs.map(({ triple }) => triple.config.servers.length)).toEqual([0, 6, 0]);
  });

  test('writing out a default changes neither the settings nor what CONFIG GET shows', () => {
    expect(rows.length).toBeGreaterThan(80);
    for (const [row, name, deployment = 'standalone', value] of rows) {
      const only = versions.find((one) => row.includes(`(${versionName(one)}`));
      const world = only ? `${deployment} version=${only}` : deployment;
      const [written, omitted] = [`${name}=${value}`, ''].map((setting) => {
        const { triple, text } = run(`${world} ${setting}\nnode n1 CONFIG GET ${name} show=reply`);
        return { ...triple.config, parameters: text.split('----')[1] };
      });
      expect(written, name).toEqual(omitted);
    }
  });
});

describe('docs/reference/notes.md', () => {
  test('its example prints what the page shows, as lines and as JSON', () => {
    const [transcript, json] = blocksAfter('docs/reference/notes.md', 'Notes');
    const { text, notes, triple } = run(transcript);
    expect(text.trimEnd()).toBe(transcript);
    expect(notes.map((note) => noteToJson(note, triple.seed))).toContain(json);
  });

  test('it lists every type, and `until` and `show` accept each', () => {
    for (const type of Object.keys(examples)) {
      expect(read('docs/reference/notes.md')).toContain(`\n| \`${type}\` `);
      expect(isMistake(parseTranscript(`cluster\nrun until=${type} show=${type}`)), type).toBe(false);
    }
  });
});

test.each(presets)(
  'the transcript of $name in docs/reference/scenarios.md is that scenario',
  ({ name, config, seed, timeline }) => {
    const [transcript] = blocksAfter('docs/reference/scenarios.md', name);
    const { hash, triple } = run(transcript);
    const simulation = create(config, seed);
    for (const { at, action } of timeline) {
      simulation.runUntil(at);
      simulation.act(action);
    }
    simulation.runUntil(triple.end);
    expect(hash).toBe(simulation.hash());
  },
);
