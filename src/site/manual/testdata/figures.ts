// The figures of an article, carried out by the engine.
import { expect } from 'vitest';
import { repository } from '../../../../scripts/articles.mjs';
import { create } from '../../../engine/index.ts';
import type { Simulation } from '../../../engine/index.ts';
import { parseFigureScript } from '../../../runs/transcript/figureScript.ts';
import { totalsOf } from '../../../runs/totals.ts';
import { describeMistake, isMistake, runTranscript } from '../../../runs/transcript/index.ts';
import type { ExampleArticle } from '../example.ts';

export const { read } = repository();
export const all = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? [];
export const FIGURE = /^```hashslot[^]*?^```/gm;

export function figuresOf({ source }: ExampleArticle) {
  const english = read(source('en')) ?? '';
  const transcriptOf = (id: string): string =>
    all(english, FIGURE)
      .find((block) => block.includes(` id=${id} `))
      ?.split('\n')
      .slice(1, -1)
      .join('\n') ?? '';
  const upTo = (id: string, mark: string): string => transcriptOf(id).split(`\nmark ${mark}`)[0] ?? '';
  return { english, transcriptOf, upTo };
}

export function run(transcript: string, settings: Readonly<Record<string, string>> = {}) {
  const script = parseFigureScript(transcript, {}, Object.entries(settings));
  if (isMistake(script)) throw new Error(describeMistake(script));
  const made: Simulation[] = [];
  const done = runTranscript(script, {
    create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
  });
  const [simulation] = made;
  if (isMistake(done) || !simulation) throw new Error(JSON.stringify(done));
  // A test may add an action after the last mark.
  expect(done.hints.filter(({ why }) => why !== 'mark')).toEqual([]);
  const survey = simulation.survey();
  const masters = survey.nodes.flatMap(({ name, role, process }) =>
    role === 'master' && process === 'up' ? name : [],
  );
  return {
    ...totalsOf(simulation, survey),
    masters,
    nodes: survey.nodes,
    text: done.text,
    hints: done.hints,
  };
}

/** What a server says at the end of a transcript. */
export const reply = (transcript: string, line: string): string =>
  run(`${transcript}\n${line} show=reply`).text.split(' reply\n').at(-1)?.trim() ?? '';
