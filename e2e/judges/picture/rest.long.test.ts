// After a failover, the promotion, the redirect and the settled result are three pictures, one after the other.
import { expect, test } from 'vitest';
import { isTooMuch, movingFigureOf } from '../../../src/figures/picture/index.ts';
import { inputFrom, saidAt } from '../../../src/figures/picture/moment.ts';
import { watch } from '../../../src/figures/picture/watch.ts';
import { carryOut } from '../../../src/figures/picture/work.ts';
import { estimateTextWidth } from '../../../src/scene/diagram/fontSizes.ts';
import { ring } from '../../../src/scene/ring/index.ts';
import { createStageState, updateStageState } from '../../../src/scene/stage/stageState.ts';
import { english } from '../../../src/i18n/index.ts';
import { parseConfig } from '../../../src/engine/index.ts';
import type { Config, TimedAction } from '../../../src/engine/index.ts';
import { checkInstant } from './checkPicture.ts';
import { openPage } from './page.ts';
import type { Page, Picture, Triple } from './page.ts';

const failover = (config: object, seed: number): Triple => ({
  config: parseConfig({ masters: 3, replicas: 1, 'cluster-node-timeout': 1000, ...config }) as Config,
  seed,
  timeline: [{ at: 500_000, action: { type: 'kill', id: 'n1' } }] as TimedAction[],
});

/** Presses the clicker until nothing more is to come, and returns the pictures from the promotion on. */
function stopsFromPromotion(page: Page): Picture[] {
  const pictures: Picture[] = [];
  do {
    page.press({ type: 'skip' });
    while (page.stores.state.getState().playing) page.press();
    pictures.push(page.picture());
  } while (page.stores.state.getState().isWaiting);
  return pictures.filter(({ notes }) => notes.some(({ type }) => type === 'promoted'));
}

/** Returns the headline at an instant, and the signs of failures, messages and requests that are drawn under it. */
function signsAt(triple: Triple, at: number): string[] {
  const moment = carryOut(watch(triple, null).momentAt(at));
  const stage = createStageState({ width: 1092, height: 768 }, estimateTextWidth, ring);
  const { scene } = updateStageState(stage, inputFrom(moment, english), 0);
  return [
    saidAt(moment, english).headline.replace(/n\d/g, 'N'),
    ...stage.streams.flatMap(({ server, crosses, isStopped }) =>
      isStopped || crosses.length > 0 ? `${server} fails` : [],
    ),
    ...(stage.streams.length === 0 ? ['no streams'] : []),
    ...stage.arrows.map(({ kind }) => kind),
    ...scene.rays.map(({ kind }) => kind),
    ...scene.clients.flatMap(({ table }) => (table?.length ? 'slot table' : [])),
  ];
}

test.for([
  [{ rate: 100 }, 7],
  [{ rate: 10 }, 2],
  [{ rate: 50, replicas: 2 }, 3],
] as const)('a clicker stops at the promotion, the redirect and the result: %j', ([config, seed]) => {
  const triple = failover(config, seed);
  const stops = stopsFromPromotion(openPage(triple, 600_000));
  expect(stops.map(({ at }) => signsAt(triple, at))).toEqual([
    ['N is the new master'],
    expect.arrayContaining(['Wrong server: N sends the client to N', 'no streams', 'moved', 'again']),
    ['N is the new master'],
  ]);
  for (const picture of stops.slice(1, 2)) checkInstant(picture, triple);
});

test('a clicker does not stop at a redirect that comes before the other masters serve again', () => {
  const world = { 'cluster-node-timeout': 5000, rate: 100, 'slot-table': 'empty', preload: 1000 };
  const timeline = [{ at: 4_650_000, action: { type: 'kill', id: 'n1' } }] as TimedAction[];
  const stops = stopsFromPromotion(openPage({ ...failover(world, 7), timeline }, 12_000_000));
  expect(stops.map(({ ring: segments }) => segments.some(({ blocker }) => blocker))).toEqual([false]);
});

test('without a workload, a clicker stops once after the promotion', () => {
  expect(stopsFromPromotion(openPage(failover({ rate: 0 }, 7), 600_000))).toHaveLength(1);
});

test('a moving figure holds the promotion, then the redirect, and ends on the result', () => {
  const run = { ...failover({ rate: 100 }, 7), at: 4_500_000 };
  const figure = movingFigureOf(run, { words: english, view: 'ring' });
  const durations: [title: string, ms: number][] = [];
  for (const { svg, ms } of isTooMuch(figure) ? [] : figure.frames) {
    const title = /<title>(.*?)</.exec(svg())?.[1] ?? '';
    const last = durations.at(-1);
    if (last?.[0] === title) last[1] += ms;
    else durations.push([title, ms]);
  }
  expect(durations.slice(-3).map(([title, ms]) => ms > 1000 && title)).toEqual([
    'n4 is the new master',
    expect.stringMatching(/sends the client to n4/),
    'n4 is the new master',
  ]);
});
