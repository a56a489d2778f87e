// What the story, the stage and a clicker offer next, in runs of the real engine.
import { describe, expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Action, Instant, Note } from '../../engine/record.ts';
import { presetFor } from '../../runs/scenarios/presets.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import { keyViewOf } from '../../worker/key/keyView.ts';
import { kill, restart, say } from '../../story/testdata/playPreset.ts';
import { offerContextOf } from '../actions/context.ts';
import { isRunGoingOn, isScriptAhead } from './guideProgress.ts';
import { nextActions } from './nextActions.ts';
import type { ClickerPlace, NextActionState, StagePlace, StoryPlace } from './nextActions.ts';
import type { Offer } from '../actions/offer.ts';

/** Returns the state of a scenario after these steps. A number runs the engine until that second. The script is left out. */
function stateAfter(preset: PresetName, steps: readonly (Action | number)[], followedKey?: string) {
  const { config, seed } = presetFor(preset);
  const notes: Note[] = [];
  const simulation = create(config, seed, { listener: { note: (note) => void notes.push(note) } });
  for (const step of steps) {
    if (typeof step === 'number') simulation.runUntil((step * 1_000_000) as Instant);
    else simulation.act(step);
  }
  const survey = simulation.survey();
  const nodes = [...survey.nodes, ...survey.sentinels];
  const context = offerContextOf({
    nodes,
    ring: survey.ring,
    cuts: survey.cuts,
    run: { config: simulation.config },
  });
  const keyView = followedKey ? keyViewOf(followedKey, simulation, survey, new Map()) : null;
  return { context, preset, notes, keyView, isWaiting: false, isServed: false, isOver: false };
}

const nameOf = ({ kind, who }: Offer): string => `${kind} ${who}`.trim();

/** Returns the names of the buttons below the story. A star marks the primary offer. */
function belowStory(state: NextActionState, change: Partial<StoryPlace> = {}) {
  const story = {
    hasBegun: true,
    isAtRest: true,
    isScriptAhead: false,
  };
  return nextActions(state, { place: 'story', ...story, ...change })?.map((button) =>
    button.type === 'offer' ? nameOf(button.offer) + (button.isPrimary ? '*' : '') : button.type,
  );
}

const onStage = (state: NextActionState, change: Partial<StagePlace> = {}) =>
  nextActions(state, { place: 'stage', hasStory: true, hasOtherGuide: false, ...change });

function withClicker(state: NextActionState, change: Partial<ClickerPlace> = {}): string {
  const press = nextActions(state, {
    place: 'clicker',
    isRunGoingOn: false,
    mayAct: true,
    mayEnd: true,
    ...change,
  });
  return typeof press === 'string' ? press : nameOf(press);
}

const untouched = stateAfter('three-masters', [2]);
const failedOver = stateAfter('three-masters', [2, kill('n1'), 10]);

describe('through a failover', () => {
  test('at first, the stage and the clicker offer the kill, and the story offers nothing', () => {
    expect(onStage(untouched)).toMatchObject({ offer: { kind: 'kill' }, node: 'n1', isKill: true });
    expect(withClicker(untouched)).toBe('kill n1');
    expect(belowStory(untouched, { hasBegun: false })).toBeUndefined();
  });
  test('while the servers react, the story waits and the clicker plays on', () => {
    expect(belowStory(failedOver, { isAtRest: false })).toBeUndefined();
    expect(withClicker(failedOver, { isRunGoingOn: true })).toBe('continue');
  });
  test('then the story offers the restart, and the stage offers nothing', () => {
    expect(belowStory(failedOver)).toEqual(['restart n1*', 'kill n2', 'nextTopic']);
    expect(onStage(failedOver)).toBeNull();
  });
  test('after the last step the clicker ends, unless it may not', () => {
    expect(withClicker(failedOver)).toBe('end');
    expect(withClicker(failedOver, { mayEnd: false })).toBe('continue');
  });
  test('the clicker offers the restart where that is a step of the guide', () => {
    expect(withClicker({ ...failedOver, preset: 'six-masters-two-replicas' })).toBe('restart n1');
  });
});

describe('the story', () => {
  test('does not offer the next topic while the last change plays out', () => {
    const waiting = { ...failedOver, isWaiting: true };
    expect(belowStory(waiting)).toEqual(['restart n1*', 'kill n2']);
  });
  test('has no main button while slots move', () => {
    const scaleOut: Action[] = [{ type: 'add' }, { type: 'operate', argv: ['scale-out', 'n7'] }];
    for (const second of [2.1, 4]) {
      const moving = stateAfter('three-masters', [2, ...scaleOut, second], 'cart');
      expect(belowStory(moving)).not.toContainEqual(expect.stringMatching(/\*|^next/));
    }
  });
  test('makes no kill the main button while a replica syncs', () => {
    const steps = [2, kill('n1'), 10, restart('n1'), 20];
    const calm = stateAfter('three-masters', steps);
    expect(belowStory(calm)?.[0]).toBe('kill n2*');
    expect(belowStory({ ...calm, isWaiting: true })).toEqual(['kill n2']);
    const followed = stateAfter('three-masters', [...steps, say('c1', 'SET cart book'), 21], 'cart');
    expect(onStage(followed)).not.toBeNull();
    expect(onStage({ ...followed, isWaiting: true })).toBeNull();
  });
  test('leads nowhere else during a comparison, and its main button only repairs', () => {
    const inComparison = (state: NextActionState) => {
      const compared = { own: 'A', other: 'B', context: state.context };
      return belowStory({ ...state, context: { ...state.context, compared } });
    };
    expect(inComparison(failedOver)).toEqual(['restart n1*', 'kill n2']);
    expect(inComparison(stateAfter('alone', [1, kill('n1'), 2, restart('n1'), 4]))).toEqual(['kill n1']);
  });
  test('offers no fault and no next topic while the script has more to show', () => {
    expect(belowStory(failedOver, { isScriptAhead: true })).toEqual(['restart n1*']);
  });
  test('offers a replica to a single server that has recovered, but not in a served run', () => {
    const recovered = stateAfter('alone', [1, kill('n1'), 2, restart('n1'), 4]);
    expect(belowStory(recovered)).toEqual(['kill n1*', 'newReplica n1', 'nextTopic']);
    expect(belowStory({ ...recovered, isServed: true })).toEqual(['kill n1*', 'nextTopic']);
  });
  test('offers nothing when a served run is over', () => {
    expect(belowStory({ ...failedOver, isOver: true })).toEqual([]);
  });
});

describe('the stage', () => {
  test('shows the kill of a zone beside its first node', () => {
    expect(onStage(stateAfter('zones', [1]))).toMatchObject({ offer: { who: 'z1' }, node: 'n1' });
  });
  test('stays empty in a lesson, and when a served run is over', () => {
    expect(onStage(untouched, { hasOtherGuide: true })).toBeNull();
    expect(onStage({ ...untouched, isOver: true })).toBeNull();
  });
  test('shows the next step of an added server only where there is no story', () => {
    const added = stateAfter('three-masters', [2, { type: 'add' }, 3]);
    expect(onStage(added, { hasStory: false })).toMatchObject({ node: 'n7', isKill: false });
    expect(onStage(added)).toBeNull();
  });
});

describe('a clicker', () => {
  test('still offers the kill of the scenario after another change', () => {
    expect(withClicker(stateAfter('three-masters', [2, kill('n6'), 8]))).toBe('kill n1');
  });
  test('repairs an outage, but not in a comparison, whose result that would change', () => {
    const down = stateAfter('three-masters', [2, kill('n1'), 3, kill('n4'), 12]);
    expect(withClicker(down)).toMatch(/^restart/);
    const compared = { own: 'A', other: 'B', context: down.context };
    expect(withClicker({ ...down, context: { ...down.context, compared } })).toBe('end');
  });
  test('takes no action where it may not', () => {
    expect(withClicker(untouched, { mayAct: false })).toBe('end');
    expect(withClicker(untouched, { mayAct: false, mayEnd: false })).toBe('continue');
  });
});

describe('under load', () => {
  const overloaded = stateAfter('too-busy', [6, { type: 'workload', rate: 140 }, 14]); // as its script does
  test('the story, a figure and a clicker offer the same remedy', () => {
    expect(belowStory(overloaded)?.[0]).toBe('faster n1*');
    expect(onStage(overloaded, { hasStory: false })?.offer.kind).toBe('faster');
    expect(withClicker(overloaded)).toBe('faster n1');
  });
  test('a remedy waits until the last change has shown its effect', () => {
    expect(belowStory({ ...overloaded, isWaiting: true })).toEqual([]);
    expect(onStage({ ...overloaded, isWaiting: true }, { hasStory: false })).toBeNull();
  });
});

describe('with a followed key', () => {
  test('the kill is that of its master, and only the stage and the clicker offer it', () => {
    const state = stateAfter('three-masters', [2, say('c1', 'SET cart book'), 3], 'cart');
    expect(onStage(state)?.node).toBe('n3');
    expect(withClicker(state)).toBe('kill n3');
    expect(belowStory(state)).not.toContainEqual(expect.stringMatching(/^kill/));
  });
  test('the story first offers to set a key that was read and does not exist', () => {
    const state = stateAfter('three-masters', [2, say('c1', 'GET cart'), 3], 'cart');
    expect(belowStory(state)?.[0]).toBe('setKey');
  });
});

describe('a guide with a goal', () => {
  test('goes on to the next deployment after its steps, and has no next topic yet', () => {
    const state = stateAfter('grow', [2, kill('n1'), 3, restart('n1'), 8]);
    expect(withClicker(state)).toBe('newReplica n1');
    expect(belowStory(state)).toEqual(['newReplica n1*']);
  });
  test('keeps its kill below the story while a key is followed', () => {
    const state = stateAfter('grow', [2, say('c1', 'SET cart book'), 3], 'cart');
    expect(belowStory(state)).toEqual(['kill n1*', 'newReplica n1']);
  });
});

test('a run goes on until a command has arrived, and for at most 30 s while servers react', () => {
  const timeline = [{ at: 1_000_000 as Instant, action: kill('n1') }];
  expect([1_005_000, 1_010_000].map((now) => isRunGoingOn(now, timeline, untouched))).toEqual([true, false]);
  const waiting = { ...untouched, isWaiting: true };
  expect([30e6, 31e6].map((now) => isRunGoingOn(now, timeline, waiting))).toEqual([true, false]);
});

test("a run goes on beyond Sentinel's default timeout of 30 s, also as the other side of a comparison", () => {
  const timeline = [{ at: 1_000_000 as Instant, action: kill('n1') }];
  const { config } = create({ deployment: 'sentinel', 'down-after-milliseconds': 30_000 }, 1);
  const slow = { ...stateAfter('sentinel', [1]).context, config };
  const beside = { ...untouched.context, compared: { own: 'A', other: 'B', context: slow } };
  for (const context of [slow, beside]) {
    const state = { context, isWaiting: true };
    expect([32e6, 61e6].map((now) => isRunGoingOn(now, timeline, state))).toEqual([true, false]);
  }
});

test('a script is ahead until its last action, unless the timeline has dropped that', () => {
  const { timeline } = presetFor('partition');
  expect([3e6, 4e6].map((now) => isScriptAhead(now, timeline, 'partition'))).toEqual([true, false]);
  expect(isScriptAhead(3e6, [], 'partition')).toBe(false);
});

describe('a master that is out of memory', () => {
  const full = [1, say('n1', 'CONFIG SET maxmemory 1600500'), 3]; // just above an empty node
  const scaleOut: Action[] = [{ type: 'add' }, { type: 'operate', argv: ['scale-out', 'n7'] }];

  test('is offered no scale-out if even an empty server is over its limit', () => {
    const state = stateAfter('three-masters', [1, say('n1', 'CONFIG SET maxmemory 1mb'), 3]);
    expect(belowStory(state)).toEqual(['larger n1*']);
  });

  test('is offered no scale-out while a slot is open, since redis-cli would refuse', () => {
    expect(belowStory(stateAfter('three-masters', full))?.[0]).toBe('scaleOut n1*');
    const state = stateAfter('three-masters', [
      ...full,
      ...scaleOut,
      9.5,
      kill('n7'),
      19.5,
      restart('n7'),
      29.5,
    ]);
    expect(state.context.servers[0]?.relations.migrating).toHaveLength(1);
    expect(belowStory(state)).toEqual(['larger n1*']);
  });

  test('has one such period while its slots move away', () => {
    const [n1] = stateAfter('three-masters', [...full, ...scaleOut, 20]).context.servers;
    expect(n1?.history?.map(({ condition }) => condition)).toEqual(['outOfMemory']);
  });
});
