// A visitor who only presses the main button takes every step of a guide, and then comes to the next scenario.
import { expect, test } from 'vitest';
import { presetFor } from '../../runs/scenarios/presets.ts';
import { storyOf } from '../../story/chapters/index.ts';
import { forecastSteps, hasStoryBegun, isAtRest } from '../../story/chapters/forecast.ts';
import { startPreset } from '../../story/testdata/playPreset.ts';
import { offerContextOf } from '../actions/context.ts';
import { nextActions } from './nextActions.ts';
import { nextScenario } from './nextScenario.ts';

/** The seconds that the visitor reads before each press. */
const READING_S = 12;

test.for([
  ['cache', ['kill', 'restart', 'lessTraffic', 'cache-sentinel']],
  ['cache-sentinel', ['kill', 'cache-cluster']],
  ['orders', ['loseReplies', 'kill', 'fixed-address']],
  ['fixed-address', ['kill', 'restart', 'followMaster']],
] as const)('the main button of %s leads through %j', ([preset, expected]) => {
  const played = startPreset(preset);
  const opened = presetFor(preset).from / 1_000_000;
  const pressed = expected.map((_, press) => {
    played.run(opened + press * READING_S);
    const now = played.look();
    const chapters = storyOf(now, 0);
    const run = { keyView: null, isServed: false, isOver: false, isWaiting: false };
    const state = { ...run, context: offerContextOf(now), preset, notes: now.notes };
    const button = nextActions(state, {
      place: 'story',
      hasBegun: hasStoryBegun(chapters),
      isAtRest: isAtRest(forecastSteps(chapters, now)),
      isScriptAhead: false,
    })?.[0];
    const onStage = nextActions(state, { place: 'stage', hasStory: true, hasOtherGuide: false });
    const offer = onStage?.offer ?? (button?.type === 'offer' ? button.offer : null);
    for (const action of offer?.actions ?? []) played.act(action);
    return offer?.kind ?? (button?.type === 'nextScenario' ? button.scenario : button?.type);
  });
  expect(pressed).toEqual(expected);
});

test('the topic about a slow or full server goes on from the slow one to the full one', () => {
  expect(nextScenario('too-busy')).toBe('too-big');
});
