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
import { beside, controls } from '../../store/index.ts';
import { compareAgainWith } from '../../store/runs/afterResult.ts';
import { chosenRun, updatePair } from '../../store/runs/openRuns.ts';

/** What a choice applies to. */
export interface SettingScope {
  /** The name of a server, or `ALL_SERVERS`. */
  readonly target: string;
  /** Whether the other side of a comparison gets it too, if it has that setting. */
  readonly isForBoth: boolean;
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
  const chosen = chosenRun();
  const isShared = isForBoth && [...settingsIn(other), ...clientSettingsIn(other)].includes(name);
  compareAgainWith(
    isShared ? 'both' : chosen === beside ? 1 : 0,
    ({ config, timeline }) => ({
      config: withSetting(config, name, values),
      timeline: timeline.filter(({ action }) => !isChangeOf(name, values, action)),
    }),
    { playing: true },
  );
  updatePair({ chosen });
}
