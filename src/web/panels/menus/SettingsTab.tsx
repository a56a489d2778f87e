// The Settings tab, with a few settings of the whole world. A change is either applied to the running world,
// or opened in a second world beside it.
import { useId, useState } from 'react';
import { configAtStart } from '../../../engine/config';
import type { ServerSettings } from '../../../engine';
import type { Action } from '../../../engine/record';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus';
import {
  settingChoices,
  maySettingLoseData,
  settingActions,
  settingsIn,
  withSetting,
} from '../../../offers/menus/settings';
import { isMaster } from '../../../offers/actions/offer';
import type { OfferContext } from '../../../offers/actions/offer';
import { isUp } from '../../../story/state/run';
import { controls, useStore } from '../../store';
import { setDrawerOpen } from '../../store/page/drawer';
import { useQuery } from '../../ui/useQuery';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { useOfferContext } from '../act/useOfferContext';
import { openBeside } from '../worlds/openBeside';
import { SettingCaveatLines } from './SettingCaveatLines';
import { settingText } from '../../../story/state/settingText';

interface CurrentSettings {
  /** The values to show: those of one server (a running master, if possible) and of one sentinel. */
  readonly values: SettingValues;
  /** The settings of each server and sentinel. */
  readonly servers: readonly ServerSettings[];
}

/** Returns the current settings, or null until they have arrived. */
function useCurrentSettings(context: OfferContext): CurrentSettings | null {
  const { servers, sentinels, config } = context;
  const running = servers.filter(isUp);
  const server = running.find(isMaster) ?? running[0] ?? servers[0];
  const parameters = settingsIn(context).flatMap((name) =>
    Object.keys(settingChoices(name, context)[0] ?? {}),
  );
  const answer = useQuery({ kind: 'serverSettings', parameters });
  const speeds = new Map(
    servers.map(({ name, commandTime }) => [name, { 'command-time': `${commandTime}` }]),
  );
  const all = (answer?.servers ?? []).map((each) => ({
    ...each,
    values: { ...each.values, ...speeds.get(each.name) },
  }));
  const shown = all.find(({ name }) => name === server?.name);
  if (!shown || !config) return null;
  const watchers = answer?.sentinels ?? [];
  const watcher = watchers.find(({ name }) => name === sentinels.find(isUp)?.name) ?? watchers[0];
  const values = {
    ...shown.values,
    'down-after-milliseconds': `${config['down-after-milliseconds']}`,
    quorum: `${config.quorum}`,
    ...watcher?.values,
  };
  return { values, servers: [...all, ...watchers] };
}

/**
 * Opens a copy of the run side by side with the original. The copy has the new `values` of the setting from
 * the start. It omits the actions that changed this setting, since they would undo the difference.
 */
function compareWithSetting(name: SettingName, values: SettingValues): void {
  const { run } = useStore.getState();
  const opened = controls.currentOpening();
  if (!run || !opened) return;
  const isSame = (action: Action): boolean =>
    name === 'speed'
      ? (action.type === 'cpu' && action.id === '*') || 'connections' in action
      : (name === 'disk' && action.type === 'erase') ||
        (action.type === 'command' &&
          action.id === '*' &&
          action.argv.some((word) => Object.hasOwn(values, word)));
  const config = withSetting(configAtStart(run.config), name, values);
  openBeside({ ...opened, config, seed: run.seed, preset: null }, (action) => !isSame(action));
  controls.showPanel('story');
  setDrawerOpen(false); // on a phone, it would hide the result
}

interface WorldSettingRowProps {
  readonly name: SettingName;
  readonly settings: CurrentSettings;
  readonly context: OfferContext;
}

function WorldSettingRow({ name, settings, context }: WorldSettingRowProps) {
  const words = useWords();
  const texts = words.menus.settings;
  const id = useId();
  const [chosen, choose] = useState<SettingValues | null>(null);
  const choices = settingChoices(name, context);
  const parameters = Object.keys(choices[0] ?? {});
  const current = Object.fromEntries(
    parameters.map((parameter) => [parameter, settings.values[parameter] ?? '']),
  );
  const textOf = (values: SettingValues): string => settingText(name, values, words);
  const options = new Map([...choices, current, chosen ?? current].map((values) => [textOf(values), values]));
  const pending = chosen && textOf(chosen) !== textOf(current) ? chosen : null;
  function apply(values: SettingValues): void {
    controls.perform(...settingActions(name, values, context));
    controls.play();
    choose(null);
    document.getElementById(id)?.focus();
  }
  return (
    <li className="setting" data-setting={name}>
      <label htmlFor={id}>{texts.names[name]}</label>
      <select
        id={id}
        value={textOf(pending ?? current)}
        onChange={({ target }) => choose(options.get(target.value) ?? null)}
      >
        {[...options.keys()].map((text) => (
          <option key={text}>{text}</option>
        ))}
      </select>
      {name !== 'speed' && <code>{parameters.join(', ')}</code>}
      {name === 'memory' &&
        (pending ?? current)['maxmemory'] !== '0' &&
        context.config?.['value-size'] === 0 && <p>{texts.memoryHint}</p>}
      {!pending && (
        <SettingCaveatLines
          id={id}
          shown={{ values: current, textOf }}
          servers={settings.servers}
          context={context}
          onApplyToAll={() => apply(current)}
        />
      )}
      {pending && (
        <div ref={bringIntoView}>
          <p role="status">{texts.notApplied(textOf(current))}</p>
          <button type="button" onClick={() => apply(pending)}>
            {maySettingLoseData(context, pending) ? words.offers.costly(texts.fromNow) : texts.fromNow}
          </button>
          <button type="button" onClick={() => compareWithSetting(name, pending)}>
            {texts.sideBySide}
          </button>
        </div>
      )}
    </li>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

export function SettingsTab() {
  const context = useOfferContext();
  const settings = useCurrentSettings(context);
  const run = useRunState((state) => state.run?.number);
  return (
    <ul className="world-settings">
      {settings &&
        settingsIn(context).map((name) => (
          <WorldSettingRow key={`${run} ${name}`} {...{ name, settings, context }} />
        ))}
    </ul>
  );
}
