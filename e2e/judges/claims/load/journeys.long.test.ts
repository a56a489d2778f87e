// The scenarios about load as a visitor goes through them: the worker's clock, and the page's words and suggestions.
import { describe, expect, test } from 'vitest';
import { create } from '../../../../src/engine/index.ts';
import type { Config, Note } from '../../../../src/engine/index.ts';
import { parseConfig } from '../../../../src/engine/config.ts';
import { catalogue as en } from '../../../../src/i18n/en/index.ts';
import { presetNamed, withKeyNames } from '../../../../src/runs/scenarios/presets.ts';
import { offerContextOf } from '../../../../src/offers/actions/context.ts';
import { scriptEndOf } from '../../../../src/story/state/guide.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { offerText } from '../../../../src/offers/warnings/offerText.ts';
import { storyOf } from '../../../../src/story/chapters/index.ts';
import { chapterText } from '../../../../src/story/chapters/text.ts';
import { createStateReader } from '../../../../src/story/state/headlessState.ts';
import { sentenceOf } from '../../../../src/story/sentence/index.ts';
import { createClock, nowOf, tickClock } from '../../../../src/worker/time/clock.ts';
import { applyUserAction } from '../../../../src/worker/openRun.ts';
import { handlePlaybackMessage } from '../../../../src/worker/time/playbackControls.ts';
import { createStrip } from '../../../../src/worker/frames/strip.ts';
import { checkClaims } from '../checkClaims.ts';
import { actionOf } from '../../runs/randomRun.ts';
import { claimJudges } from '../index.ts';
import { runOf } from '../judged.ts';

const FRAME_MS = 100;

function visit(name: string, settings: Partial<Config> = {}) {
  const preset = withKeyNames(presetNamed(name) ?? expect.unreachable());
  const config = parseConfig({ ...preset.config, ...settings }) as Config;
  const opening = { ...preset, type: 'open', run: 1, config, scriptEnd: scriptEndOf(name) } as const;
  const clock = createClock(opening, { create, wall: { now: () => 0, sliceMs: 10, share: 0 } });
  const [side] = clock.sides;
  const notes = [] as Note[];
  const headlines = [] as string[];
  const look = () => {
    const seen = createStateReader(side.player.simulation, createStrip(), notes)();
    return { ...seen, run: { ...seen.run, preset: name } };
  };
  const state = { isWaiting: false };
  function wait(seconds: number): void {
    for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
      const [frame] = tickClock(clock, FRAME_MS);
      if (frame?.reset) notes.length = 0;
      notes.push(...(frame?.notes ?? []));
      state.isWaiting = frame?.isWaiting ?? false;
      const { headline } = sentenceOf(look(), en, { mode: 'playground' });
      if (headline !== headlines.at(-1)) headlines.push(headline);
    }
  }
  function offers() {
    const context = offerContextOf(look());
    return rankOffers(context, name).map((offer) => ({
      ...offer,
      text: offerText(offer, context, en.offers),
    }));
  }
  function press(text: string): void {
    const offer = offers().find((each) => each.text.includes(text)) ?? expect.unreachable(text);
    for (const action of offer.actions) expect(applyUserAction(side, action)).toBeNull();
  }
  return {
    clock,
    headlines,
    state,
    look,
    wait,
    press,
    act: (line: string) => applyUserAction(side, actionOf(line)),
    suggested: () => offers().map(({ text }) => text),
    line: () => sentenceOf(look(), en, { mode: 'playground' }).line,
    story: () =>
      storyOf(look(), 0).map((chapter) =>
        Object.values(chapterText(chapter, en)).filter(Boolean).join(' / '),
      ),
  };
}

describe.each(['too-busy', 'too-big', 'scale-out', 'hot-key'])('%s', (name) => {
  test('[V10] goes from calm through trouble to calm, in real time', () => {
    const page = visit(name);
    page.wait(11);
    const suggested = page.suggested();
    page.press(suggested[0] ?? '');
    page.wait(10);
    expect(nowOf(page.clock) / 1_000_000).toBeCloseTo(23, 0);
    expect(Math.max(...page.look().nodes.map(({ load }) => load.waiting))).toBeLessThan(16);
    expect(page.suggested()).toEqual([expect.stringMatching(/the (?:traffic|data)/)]);
    expect({ suggested, headlines: page.headlines, story: page.story() }).toMatchSnapshot();
  });

  test('a skip after the rush ends where the trouble has begun', () => {
    const page = visit(name);
    page.wait(4.1);
    handlePlaybackMessage(page.clock, { type: 'skip', run: 1 });
    page.wait(5); // a beat is played
    expect(page.headlines.at(-1)).toMatch(/keep up|hot key|is full/);
    expect(page.state.isWaiting).toBe(false);
  });
});

test.each([
  ['too-big', 'twice as fast', {}, 'A faster server has no more memory.'],
  ['too-big', 'new replica', {}, 'A replica adds no room'],
  ['too-busy', 'new replica', { reads: 0.2 }, 'A replica takes no writes'],
  ['hot-key', 'add a master', {}, 'No new master can split a hot key'],
])('in %s, "%s" does not help, and the page says why', (name, remedy, settings, why) => {
  const page = visit(name, settings);
  page.wait(10);
  page.press(remedy);
  page.wait(10);
  expect(page.headlines.slice(2)).toEqual([]);
  expect(page.line()).toContain(why);
  expect(page.story().join('\n')).toContain(why);
});

test('a replica that helps is not said to be in vain', () => {
  const page = visit('too-busy');
  page.wait(8);
  page.press('new replica');
  page.wait(8);
  expect(page.headlines.slice(1)).toEqual(['n1 cannot keep up', 'n1 and a replica share the load']);
  expect(page.story().join('\n')).not.toContain('takes no writes');
});

test('a read of an evicted key is not told as a stale read', () => {
  const page = visit('too-big');
  page.wait(8);
  page.press('new replica');
  page.wait(10);
  expect(page.look().notes.map(({ type }) => type)).toContain('staleRead');
  expect(page.story().join('\n')).not.toContain('old data');
});

test('twice the data fills the larger server, too', () => {
  const page = visit('too-big');
  for (const step of ['twice the memory', 'Double the data']) {
    page.wait(9);
    page.press(step);
  }
  page.wait(12);
  expect(page.headlines.slice(-2)).toEqual(['Clients now use 720 keys', 'n1 is full and evicts old keys']);
});

test('nothing is awaited from a new master beside a hot key', () => {
  const page = visit('hot-key');
  page.wait(8);
  page.press('add a master');
  page.wait(4);
  expect(page.state.isWaiting).toBe(false);
});

test('there is no larger machine after two doublings', () => {
  const page = visit('too-busy');
  for (const step of ['twice as fast', 'Double', 'twice as fast', 'Double']) {
    page.wait(7);
    page.press(step);
  }
  page.wait(4);
  expect(page.suggested()).toEqual([
    'Split it into three masters (short outage)',
    'Read from a new replica of n1',
  ]);
});

test.each([295])('at %i a second, three masters at their limit change the headline seldom', (rate) => {
  const page = visit('scale-out');
  page.wait(5);
  page.act(`workload rate=${rate}`);
  page.wait(40);
  expect(page.headlines.length).toBeLessThanOrEqual(9);
});

test('[V8] the load is full within a second of more traffic', () => {
  const page = visit('too-busy');
  page.wait(1);
  page.act('workload rate=270');
  page.wait(1);
  expect(page.look().nodes[0]?.load.share).toBeGreaterThan(0.98);
});

test('beside a world like it, a remedy does not warn of lost data', () => {
  const page = visit('too-busy');
  page.wait(8);
  const own = offerContextOf(page.look());
  const context = { ...own, compared: { own: 'A', other: 'B', context: own } };
  expect(rankOffers(context, 'too-busy').map((offer) => offerText(offer, context, en.offers))).toEqual([
    'Scale up: make n1 twice as fast',
    'Split it into three masters (short outage)',
    'Read from a new replica of n1',
  ]);
});

test('a drag of the slider is one chapter', () => {
  const page = visit('too-busy');
  for (let rate = 59; rate >= 40; rate--) {
    page.wait(0.1);
    page.act(`workload rate=${rate}`);
  }
  page.wait(0.1);
  expect(page.story()).toEqual(['Traffic falls to 40 a second']);
});

test('a drag that ends where it began is not told as a rise', () => {
  const page = visit('too-busy');
  for (const rate of [80, 60]) {
    page.act(`workload rate=${rate}`);
    page.wait(0.1);
  }
  expect(page.story()).toEqual(['Traffic rises to 80 a second', 'Traffic falls to 60 a second']);
});

test('a failover is still directed', () => {
  const page = visit('hot-key');
  page.wait(1);
  page.act('kill n1');
  page.wait(0.5);
  expect(nowOf(page.clock)).toBeLessThan(3_100_000);
});

test('a server without a pool that evicts keys says so', () => {
  const run = runOf(
    'standalone rate=500 reads=0% keys=100000 maxmemory=1200kb maxmemory-policy=allkeys-lru seed=7\nrun until=12s',
  );
  const reached = new Map<string, number>();
  expect(checkClaims(run, claimJudges, reached)).toEqual([]);
  expect([...reached.keys()]).toEqual(
    expect.arrayContaining(['slotless/strained', 'chapters/strain', 'marks/evicting']),
  );
});

describe('a master whose maxmemory is too low for any key', () => {
  function emptied() {
    const page = visit('three-masters');
    for (const setting of ['maxmemory 1mb', 'maxmemory-policy allkeys-lru']) {
      page.wait(3);
      page.act(`node n1 CONFIG SET ${setting}`);
    }
    page.wait(5);
    return page;
  }

  test('is not said to take new keys', () => {
    const page = emptied();
    expect(page.line()).toContain('no key left to evict');
    expect(page.story().find((chapter) => chapter.includes('evicts'))).toContain('writes fail');
  });

  test('does not recover as if it still had its keys', () => {
    const page = emptied();
    page.press('twice the memory');
    page.wait(4);
    expect(page.headlines.at(-1)).toBe('All keys are served again');
    expect(page.line()).toMatch(/s without \w+\. Keys were evicted to free memory\.$/);
  });
});
