// Applies a choice of the Settings tab: to one run from now on, or to compared runs from their start.
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import {
  clientSettingsIn,
  isChangeOf,
  settingActions,
  settingsIn,
  withSetting,
} from '../../../offers/menus/settings.ts';
import { beside, controls, useStore } from '../../store/index.ts';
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

export function applySetting(
  name: SettingName,
  values: SettingValues,
  context: OfferContext,
  { target, isForBoth }: SettingScope,
): void {
  const other = context.compared?.context;
  if (!other) {
    controls.perform(...settingActions(name, values, context, target));
    return controls.play(); // its commands need time to arrive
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
}
