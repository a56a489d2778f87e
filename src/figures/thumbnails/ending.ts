// Plays a scenario to its end, as the presses of a presentation clicker do. Pure.
// Boundary: offers/suggestions chooses each press, and the worker decides where it pauses.
import { parseConfig } from '../../engine/index.ts';
import type { Config, Instant, TimedAction } from '../../engine/index.ts';
import { defaultView } from '../../runs/scenarios/defaultView.ts';
import { presetFor } from '../../runs/scenarios/presets.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import type { StageViewName } from '../../runs/urls/query.ts';
import { offerContextOf } from '../../offers/actions/context.ts';
import { isRunGoingOn } from '../../offers/suggestions/guideProgress.ts';
import { nextActions } from '../../offers/suggestions/nextActions.ts';
import type { ClickerPress } from '../../offers/suggestions/nextActions.ts';
import { watch } from '../picture/watch.ts';
import type { Moment, Watcher } from '../picture/watch.ts';
import type { Work } from '../picture/work.ts';

const MAX_PRESSES = 30;

function nextPress(moment: Moment, preset: PresetName, timeline: readonly TimedAction[]): ClickerPress {
  const { at, facts, nodes, keyView, isWaiting } = moment;
  const context = offerContextOf({ ...facts, nodes });
  return nextActions(
    { context, preset, notes: facts.notes, keyView, isWaiting, isServed: false, isOver: false },
    {
      place: 'clicker',
      isRunGoingOn: isRunGoingOn(at, timeline, { isWaiting, context }),
      mayAct: true,
      mayEnd: true,
    },
  );
}

/** A scenario that has been played to its end. */
export interface PlayedScenario {
  /** The moment at which the run pauses after each press of the presentation clicker. */
  readonly pauses: readonly Moment[];
  readonly ending: Moment;
  /** The view in which the playground shows the scenario. */
  readonly view: StageViewName;
  readonly watcher: Watcher;
}

/** Plays a scenario's script and the actions that its guide suggests, until nothing is left to do. */
export function* playScenario(name: PresetName): Work<PlayedScenario> {
  const { config, seed, from, timeline: script } = presetFor(name);
  const watcher = watch(
    { config: parseConfig(config) as Config, seed, timeline: script, presetName: name },
    null,
  );
  const timeline = [...script];
  let moment = yield* watcher.momentAt(from);
  const pauses: Moment[] = [];
  while (pauses.length <= MAX_PRESSES) {
    const press = nextPress(moment, name, timeline);
    if (press === 'end')
      return { pauses, ending: moment, view: defaultView({ config, scenario: name }), watcher };
    const actions = press === 'continue' ? [] : press.actions;
    const at = moment.at as Instant;
    timeline.push(...actions.map((action) => ({ at, action })));
    moment = yield* watcher.pressClicker(actions);
    pauses.push(moment);
  }
  throw new Error(`the scenario ${name} has not ended after ${MAX_PRESSES} presses`);
}
