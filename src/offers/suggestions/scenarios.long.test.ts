// Each scenario shows what it is about, whether a person presses the suggested buttons or a clicker.
import { describe, expect, test } from 'vitest';
import { clickThrough } from '../../../e2e/judges/picture/clicker.ts';
import type { SummaryType } from '../../i18n/texts/story/chapters.ts';
import type { BlockedStep } from '../../i18n/texts/story/upcomingSteps.ts';
import { presetFor, presets } from '../../runs/scenarios/presets.ts';
import { scenarios } from '../../runs/scenarios/index.ts';
import type { PresetName } from '../../runs/scenarios/index.ts';
import { storyOf } from '../../story/chapters/index.ts';
import { forecastSteps, hasStoryBegun, isAtRest } from '../../story/chapters/forecast.ts';
import { startPreset } from '../../story/testdata/playPreset.ts';
import { offerContextOf } from '../actions/context.ts';
import { countPresses, isScriptAhead, openingKill } from './guideProgress.ts';
import { nextActions } from './nextActions.ts';

interface Outcome {
  /** The chapter to which the suggestions lead, or the reason why something does not happen. */
  readonly chapter: SummaryType | BlockedStep['why'];
  /** The headlines at which a clicker rests, in order. */
  readonly headlines: readonly RegExp[];
}

const failover = [/does not answer/, /agree/, /is the new master.* without service/];

const outcomes: Readonly<Record<PresetName, Outcome>> = {
  alone: { chapter: 'lost', headlines: [/n1 is dead/, /came back empty/] },
  'alone-rdb': { chapter: 'loaded', headlines: [/RDB file.* writes were lost/] },
  'alone-aof': { chapter: 'loaded', headlines: [/append-only file. No acknowledged/] },
  replicas: {
    chapter: 'master',
    headlines: [/No replica takes over/, /still use the address/, /n2 is the new master/],
  },
  'stale-reads': { chapter: 'stale', headlines: [/n3: [1-9]\d* behind/] },
  chain: { chapter: 'follows', headlines: [/n3 and n4 get no new writes/] },
  'min-replicas': { chapter: 'refused', headlines: [/n1 refuses writes/, /back/] },
  'catching-up': {
    chapter: 'copied',
    headlines: [
      /cut.*n2: 3 behind/,
      /Partial resync.*n2: 0 behind/,
      /cut.*n2: 8 behind/,
      /Full resync.*n2: 0 behind/,
    ],
  },
  sentinel: { chapter: 'told', headlines: failover },
  'two-masters': { chapter: 'told', headlines: [/cut off/, /masters at once/] },
  'split-brain': { chapter: 'lost', headlines: [/masters at once/, /writes are lost/] },
  'split-brain-limited': { chapter: 'refused', headlines: [/n1 refuses writes/, /writes are lost/] },
  'too-few-sentinels': { chapter: 'told', headlines: [/cannot replace n1/, /new master/] },
  'sentinel-zones': { chapter: 'told', headlines: [/Zone 1 is down/, ...failover] },
  'lost-writes': {
    chapter: 'lost',
    headlines: [/n1 is dead.*at risk/, /2 writes are lost.*n2 is the new master/],
  },
  snapshot: { chapter: 'loaded', headlines: [/RDB file.* writes were lost/] },
  'promote-replica': {
    chapter: 'master',
    headlines: [
      /No replica takes over/,
      /still use the address/,
      /n2 had a copy, and took over.*No acknowledged/,
    ],
  },
  'sentinel-failover': {
    chapter: 'told',
    headlines: [/does not answer/, /agree/, /sentinels made n3 the new master.* without service/],
  },
  'three-masters': {
    chapter: 'promoted',
    headlines: [/does not answer/, /agree/, /asks for votes.*\n.*new master.* without service/],
  },
  'six-masters-two-replicas': { chapter: 'promoted', headlines: failover },
  smallest: { chapter: 'noReplica', headlines: [/No replica can replace n1/, /served again/] },
  'lagging-replica': { chapter: 'lost', headlines: [/new master.* writes were lost/] },
  partition: { chapter: 'promoted', headlines: [/cut off/, /new master.*at risk/] },
  zones: { chapter: 'followed', headlines: [/Zone 1 is down/, ...failover] },
  'spare-replica': { chapter: 'follows', headlines: [/spare replica n7 now protects n2/] },
  upgrade: {
    chapter: 'copied',
    headlines: [/told to take over/, /cannot read the full copy/, /n1 now runs Valkey 9\.1/],
  },
  'hash-tags': { chapter: 'asked', headlines: [/CROSSSLOT/, /MGET works/] },
  reshard: { chapter: 'moved', headlines: [/with ASK/, /TRYAGAIN/, /Wrong server/] },
  'atomic-migration': { chapter: 'migration', headlines: [/no ASK/, /Wrong server/] },
  'too-busy': { chapter: 'remedy', headlines: [/cannot keep up/, /A faster server.*drained/] },
  'too-big': { chapter: 'remedy', headlines: [/evicts/, /room for new keys/] },
  'scale-out': { chapter: 'remedy', headlines: [/cannot keep up/, /A new master took its share/] },
  'hot-key': { chapter: 'remedy', headlines: [/One hot key/, /replicas share the load.*drained/] },
  grow: {
    chapter: 'loaded',
    headlines: [/keeps a copy/, /sentinels now watch/, /cannot keep up/, /on three masters/],
  },
  cache: {
    chapter: 'app',
    headlines: [
      /Your site is down/,
      /Redis is back, but your site is still down/,
      /With fewer visitors.*from 200 to 80/,
    ],
  },
  'cache-sentinel': {
    chapter: 'told',
    headlines: [/Your site is down/, /Pages load again.*n2 is the new master/],
  },
  'cache-cluster': { chapter: 'promoted', headlines: [/pages still load.*A third/, /n4 is the new master/] },
  orders: { chapter: 'told', headlines: [/no answer from n1/, /Orders wait/, /Order 5 was placed twice/] },
  'fixed-address': {
    chapter: 'follows',
    headlines: [/did not follow.*n1 is dead/, /did not follow.*n1 is a replica/, /go through again/],
  },
  lab: { chapter: 'added', headlines: [] },
};

const MAX_VIRTUAL_SECONDS = 90;

const plainRun = { keyView: null, isServed: false, isOver: false };

describe.each(presets)('$name', (preset) => {
  const { name } = preset;
  const { chapter, headlines } = outcomes[name];

  test(`the first button leads through the guide's steps to the chapter ${chapter}`, () => {
    const { steps } = scenarios[name].guide;
    const played = startPreset(name);
    const opened = preset.from / 1_000_000;
    let taken = 0;
    for (let second = opened; second < MAX_VIRTUAL_SECONDS; second++) {
      played.run(second);
      const now = played.look();
      const chapters = storyOf(now, 0);
      const coming = forecastSteps(chapters, now);
      if (chapters.some(({ summary }) => summary.type === chapter) || coming.never?.why === chapter) return;
      // There is no worker here to say so: the visitor waits until the script has had an effect on the story.
      const isWaiting = preset.timeline.length > 0 && !hasStoryBegun(chapters);
      const state = { ...plainRun, context: offerContextOf(now), preset: name, notes: now.notes, isWaiting };
      const onStage = nextActions(state, { place: 'stage', hasStory: true, hasOtherGuide: false });
      const belowStory = nextActions(state, {
        place: 'story',
        hasBegun: hasStoryBegun(chapters),
        isAtRest: isAtRest(coming),
        isScriptAhead: isScriptAhead(second * 1e6, preset.timeline, name),
      });
      const offer = (onStage ?? belowStory?.find((button) => button.type === 'offer'))?.offer;
      if (!offer || second < opened + 2) continue;
      expect(offer).toMatchObject(steps[taken] ?? {});
      for (const action of offer.actions) played.act(action);
      taken++;
    }
    throw new Error(`the chapter has not come after ${MAX_VIRTUAL_SECONDS} s and ${taken} presses`);
  });

  test('a clicker rests at its headlines and comes to an end, and Page Up takes each press back', () => {
    const { forwards, backwards, hasEnded } = clickThrough(preset);
    expect(forwards.join('\n')).toMatch(new RegExp(headlines.map(({ source }) => source).join('.*\n[^]*')));
    expect(hasEnded).toBe(true);
    expect(backwards.toReversed()).toEqual(forwards.slice(0, -1));
  });
});

test('a client’s setting is no step of a guide with orders, unless the guide asks for it', () => {
  const [orders, fixed] = (['orders', 'fixed-address'] as const).map((preset) => {
    const played = startPreset(preset);
    played.run(5);
    played.act({ type: 'workload', clientRetry: false, clientDiscovery: 'auto' });
    played.run(6);
    const now = played.look();
    const progress = { preset, notes: now.notes };
    return [countPresses(progress), openingKill(offerContextOf(now), progress)?.kind];
  });
  expect(orders).toEqual([0, 'loseReplies']);
  expect(fixed).toEqual([1, undefined]);
});

test.each(['three-masters', 'partition'] as const)(
  'a clicker rests at the vote of %s on Valkey, which holds it at once',
  (name) => {
    const preset = presetFor(name);
    const { forwards, backwards } = clickThrough({
      ...preset,
      config: { ...preset.config, version: 'valkey-9.1' },
    });
    expect(forwards.join('\n')).toMatch(/asks for votes.*\n.*is the new master/);
    expect(forwards.join('\n')).not.toContain('vote has arrived');
    expect(backwards.toReversed()).toEqual(forwards.slice(0, -1));
  },
);
