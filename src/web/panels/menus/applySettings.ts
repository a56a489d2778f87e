// Applies a choice of the Settings tab: to one run from now on, or to compared runs from their start.
import type { Action } from '../../../engine/record.ts';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import {
  clientSettingsIn,
  isChangeOf,
  settingActions,
  settingsIn,
  withSetting,
} from '../../../offers/menus/settings.ts';
import { unconfirmedActions } from '../../store/actions/presses.ts';
import { beside, controls, frames, front, useStore } from '../../store/index.ts';
import type { Opening } from '../../store/index.ts';
import { compareAgainWith, inputsOfSide } from '../../store/runs/afterResult.ts';
import { chosenRun, updatePair } from '../../store/runs/openRuns.ts';

/** What a choice applies to. */
export interface SettingScope {
  /** The name of a server, or `ALL_SERVERS`. */
  readonly target: string;
  /** Whether the other side of a comparison gets it too, if it has that setting. */
  readonly isForBoth: boolean;
}

type Change = Parameters<typeof compareAgainWith>;

/** Plays the compared runs from their start with a change. Returns the main run's opening, unless it is refused. */
function replayWith(side: Change[0], change: Change[1]): Opening | undefined {
  const chosen = chosenRun();
  if (!compareAgainWith(side, change, { playing: true })) return undefined;
  updatePair({ chosen });
  return useStore.getState().opened?.world;
}

/** How much virtual time a setting gets to reach the servers. */
const MAX_TRAVEL_US = 1_000_000;

/**
 * Whether a choice may still take effect: the worker has not applied it yet, or one of its commands was sent a
 * moment ago. That moment is virtual, so it lasts through slow motion and a pause.
 */
export function isUnderWay(actions: readonly Action[]): boolean {
  if (unconfirmedActions(front).length > 0) return true;
  const now = frames.current()?.at ?? 0;
  const [line] = actions.flatMap((action) => (action.type === 'command' ? action.argv.join(' ') : []));
  return useStore
    .getState()
    .strip.actions.some(
      ({ at, action }) =>
        at <= now && now - at < MAX_TRAVEL_US && action.type === 'command' && action.argv.join(' ') === line,
    );
}

/** Applies a choice, and returns the actions that it has sent. Compared runs are reopened instead, with none. */
export function applySetting(
  name: SettingName,
  values: SettingValues,
  context: OfferContext,
  { target, isForBoth }: SettingScope,
): readonly Action[] {
  const other = context.compared?.context;
  if (!other) {
    const actions = settingActions(name, values, context, target);
    controls.perform(...actions);
    controls.play(); // its commands need time to arrive
    return actions;
  }
  const isShared = isForBoth && [...settingsIn(other), ...clientSettingsIn(other)].includes(name);
  const before = [inputsOfSide(0), inputsOfSide(1)];
  const { opened } = useStore.getState();
  const earlier = opened && controls.settingUndos.get(opened.world);
  const world = replayWith(isShared ? 'both' : chosenRun() === beside ? 1 : 0, ({ config, timeline }) => ({
    config: withSetting(config, name, values),
    timeline: timeline.filter(({ action }) => !isChangeOf(name, values, action)),
  }));
  function takeBack(): void {
    const restored = replayWith('both', (run, side) => before[side] ?? run);
    if (restored && earlier) controls.settingUndos.set(restored, earlier);
  }
  if (world) controls.settingUndos.set(world, { name, actions: inputsOfSide(0)?.timeline ?? [], takeBack });
  return [];
}
