// A figure says and shows what the page does when it is paused at that instant.
import { expect, test } from 'vitest';
import { SEED } from '../../../scripts/seeds.ts';
import { figureOf, isTooMuch, movingFigureOf } from '../../../src/figures/picture/index.ts';
import type { FigureRun } from '../../../src/figures/picture/index.ts';
import { inputFrom } from '../../../src/figures/picture/moment.ts';
import { watch } from '../../../src/figures/picture/watch.ts';
import { carryOut } from '../../../src/figures/picture/work.ts';
import { stageInputOf } from '../../../src/web/store/stage/stageInput.ts';
import { clock } from '../../../src/i18n/index.ts';
import type { Catalogue } from '../../../src/i18n/index.ts';
import { catalogue as en } from '../../../src/i18n/en/index.ts';
import { catalogue as ko } from '../../../src/i18n/ko/index.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import { escapeHtml } from '../../../src/runs/escapeHtml.ts';
import { isMistake, parseTranscript, runTranscript } from '../../../src/runs/transcript/index.ts';
import { isSentinel, isServer } from '../../../src/story/state/servers.ts';
import {
  failoverRedirectAt,
  runMetricsOf,
  firstBriefNoteNumber,
  firstRecentNoteNumber,
} from '../../../src/story/state/facts.ts';
import { sentenceOf } from '../../../src/story/sentence/index.ts';
import { randomRun } from '../runs/randomRun.ts';
import { oneOf } from '../runs/randomWorld.ts';
import { openPage } from './page.ts';
import type { Page } from './page.ts';

/** `isEnd`: as at the end of a live figure. */
function saidOn({ stores }: Page, words: Catalogue, isEnd: boolean) {
  const { run, nodes, ring, outlook, cuts, notes, keyView } = stores.state.getState();
  const { at, totals, clients } = stores.live.getState();
  if (!run) throw new Error('no run is open');
  const ages = {
    justFrom: firstBriefNoteNumber(notes, at),
    recentFrom: firstRecentNoteNumber(notes, at),
    failoverRedirect: failoverRedirectAt(notes, at, run.config),
  };
  const members = { nodes: nodes.filter(isServer), sentinels: nodes.filter(isSentinel) };
  const known = { run, ring, outlook, cuts, notes, ...members, ...ages, ...runMetricsOf(totals, clients) };
  return sentenceOf(known, words, { keyView, mode: 'figure', isEnd });
}

const textsIn = (svg: string): string[] =>
  [...svg.matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text = '']) => text.replaceAll(/<.*?>/g, ''));

function expectAsOn(page: Page, svg: string, words: Catalogue, isEnd = true): void {
  const { headline, line } = saidOn(page, words, isEnd);
  const { at } = page.picture();
  const said = escapeHtml(`${headline} ${line}`.trim());
  expect(textsIn(svg).join(' ')).toContain(`${said} ${clock(at)}`);
  expect(svg).toContain(`<title>${escapeHtml(headline)}</title>`);
  expect(/<desc>(.*)<\/desc>/.exec(svg)?.[1]).toContain(escapeHtml(line));
  expect(svg).not.toMatch(/NaN|undefined|var\(/);
}

/** The page and a figure draw with the same functions, so they must give them the same input. */
function expectSameStage({ stores }: Page, run: FigureRun): void {
  const latest = stores.frames.current();
  if (!latest) throw new Error('no frame has come');
  const viewing = { texts: en.stage, generation: 1, reducedMotion: true };
  const { at, deployment, nodes, ring, cuts, data } = stageInputOf(stores.state.getState(), latest, viewing);
  const ofFigure = inputFrom(carryOut(watch(run, null).momentAt(run.at)), en);
  expect(ofFigure).toMatchObject({ at, deployment, ring, cuts, data });
  const states = (all: typeof nodes) =>
    all.map(({ name, role, process, state }) => [name, role, process, state]);
  expect(states(ofFigure.nodes)).toEqual(states(nodes));
}

test.each(
  (['plain', 'plain', 'plain', 'plain', 'uneven', 'lab', 'data'] as const).map(
    (profile, i) => [profile, SEED + i] as const,
  ),
)('a still has the words and the stage of the page: profile %s, seed %i', (profile, seed) => {
  const random = randomRun(seed, { profile });
  while (random.step(Infinity));
  const triple = { config: random.simulation.config, seed, timeline: random.timeline };
  const chance = chanceFrom(seed);
  const events = random.notes.filter(({ type, at }) => type !== 'writeAcknowledged' && at < 30_000_000);
  const page = openPage(triple, 0);
  page.play(20, { until: oneOf(chance, events).at });
  const words = seed % 2 === 0 ? ko : en;
  const figure = figureOf({ ...triple, at: page.picture().at }, { words });
  expectAsOn(page, figure.svg, words);
  expect(figure.hash).toBe(page.hash());
  expectSameStage(page, { ...triple, at: page.picture().at });
});

function runOf(...lines: string[]): FigureRun {
  const script = parseTranscript(lines.join('\n'));
  const done = isMistake(script) ? script : runTranscript(script);
  if (isMistake(done)) throw new Error(done.message);
  return { ...done.triple, at: done.triple.end };
}

const lossy = [
  'cluster rate=20 reads=50% cluster-node-timeout=2000 seed=7',
  'run until=2s',
  'cut n1 -> n4',
  'run until=3s',
  'kill n1',
  'run until=10s',
];

test('the frames of a failover are the paused page, and the vote is slow', () => {
  const run = runOf(...lossy);
  const made = movingFigureOf(run, { words: en });
  if (isTooMuch(made)) throw new Error(made.exceeds);
  const page = openPage(run, 0);
  for (const { at, svg } of made.frames.filter((_, i) => i % 6 === 0)) {
    page.press({ type: 'seek', at });
    expectAsOn(page, svg(), en, at === run.at);
  }
  const votes = made.frames.filter(({ svg }) => />(?:vote for me\?|✓ votes yes)</.test(svg()));
  const voting = votes.reduce((sum, { ms }) => sum + ms, 0);
  expect(voting).toBeGreaterThan(1500);
  expect(made.frames.at(-1)).toMatchObject({ at: run.at, ms: expect.toSatisfy((ms: number) => ms >= 4000) });
  expect(made.alt).toMatch(
    /n1 is dead\..* n4 is the new master\. [\d.]+ s without service\. \d+ acknowledged writes were lost\.$/,
  );
  const vote = votes[0];
  const drawnIn = (svg = '') => /<g transform="translate\(0,-?\d+\)">(.*)<\/g>/.exec(svg)?.[1];
  expect(drawnIn(vote?.svg())).toBe(drawnIn(figureOf(run, { words: en, at: vote?.at }).svg));
});

test('a figure with a cut and writes at risk has the stage of the page', () => {
  const run = runOf(...lossy.slice(0, -1), 'run for=1s');
  expectSameStage(openPage(run, run.at), run);
});

test('a figure that ends at the promotion names the loss', () => {
  const { alt } = figureOf(runOf(...lossy.slice(0, -1), 'run until=promoted'), { words: en });
  expect(alt).toMatch(/^n4 is the new master\. .*\d+ acknowledged writes were lost\.$/);
});

test('a followed key has its chips, and a large world its bands', () => {
  const run = runOf('cluster seed=7', 'client c1 SET name Ada', 'run for=1s');
  const { svg } = figureOf(run, { words: en, follow: 'name' });
  expect(textsIn(svg).filter((text) => /^(?:name )?&quot;Ada&quot;$/.test(text))).toHaveLength(2);
  const large = runOf('cluster masters=150 replicas=1');
  expect(figureOf(large, { words: en }).svg.match(/<path/g)?.length).toBeGreaterThan(300);
  expect(movingFigureOf(large, { words: en })).toEqual({ exceeds: 'nodes' });
});

test('a run with too much to tell is refused', () => {
  const faults = Array.from({ length: 60 }, () => ['freeze n1', 'run for=1s', 'thaw n1', 'run for=1s']);
  expect(movingFigureOf(runOf('standalone', ...faults.flat()), { words: en })).toEqual({
    exceeds: 'seconds',
  });
});
