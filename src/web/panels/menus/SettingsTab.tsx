// The Settings tab, with a few settings of all servers and the client, or of one server. A change is applied to the running world. For
// all servers, it can also be opened in a second world beside it.
import { useEffect, useId, useRef } from 'react';
import { ALL_SERVERS } from '../../../engine/names.ts';
import type { ServerSettings } from '../../../engine/index.ts';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import {
  areDefaults,
  clientSettingsIn,
  clientSettingValues,
  isNothingOnDisk,
  settingChoices,
  settingActions,
  settingsIn,
  withSettingWarnings,
  withTypedValue,
} from '../../../offers/menus/settings.ts';
import { numericSettings } from '../../../offers/menus/numericSettings.ts';
import { acceptsCommands, isMaster, serverNamed } from '../../../offers/actions/offer.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { isRetired } from '../../../story/state/servers.ts';
import { isUp } from '../../../story/state/run.ts';
import { beside, controls } from '../../store/index.ts';
import {
  SIDE_B,
  chooseSettingsTarget,
  setPendingSetting,
  useIsForClient,
  usePendingSettings,
  useSettingsTarget,
} from '../../store/page/settingsTab.ts';
import type { SettingChoice } from '../../store/page/settingsTab.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { useOfferContext } from '../act/useOfferContext.ts';
import { compareWithSettings, replayWithSettings } from './applySettings.ts';
import { TypedSetting } from './SettingInput.tsx';
import { SettingOptions } from './SettingOptions.tsx';
import { SettingCaveatLines } from './SettingCaveatLines.tsx';
import { settingText } from '../../../story/state/settingText.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './menus.css?inline';

addStyles(styles);

interface CurrentSettings {
  /** The values to show: those of one server (the chosen one, or else a running master) and of one sentinel. */
  readonly values: SettingValues;
  /** The settings of the chosen server, or of each server and sentinel. */
  readonly servers: readonly ServerSettings[];
}

/** Returns the current settings, or null until they have arrived. */
function useCurrentSettings(context: OfferContext, target: string): CurrentSettings | null {
  const { servers, sentinels, config } = context;
  const running = servers.filter(isUp);
  const server = serverNamed(context, target) ?? running.find(isMaster) ?? running[0] ?? servers[0];
  const parameters = settingsIn(context, target).flatMap((name) =>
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
    ...clientSettingValues(config),
  };
  return { values, servers: target === ALL_SERVERS ? [...all, ...watchers] : [shown] };
}

interface SettingRowProps {
  readonly name: SettingName;
  /** The server whose setting this is, or `ALL_SERVERS`. */
  readonly target: string;
  readonly isDisabled: boolean;
  readonly settings: CurrentSettings;
  readonly context: OfferContext;
}

/** Whether the clients' menu has larger values to offer. Orders have none. */
const hasShortValues = ({ config }: OfferContext): boolean =>
  config?.['value-size'] === 0 && config.app !== 'orders';

interface ApplyButtonsProps extends Pick<SettingRowProps, 'name' | 'target' | 'context'> {
  readonly pending: SettingValues;
  /** The pending choices of all rows. A replay takes them all. */
  readonly allPending: readonly SettingChoice[];
  /** The text of the value that still holds. */
  readonly present: string;
  readonly apply: (values: SettingValues) => void;
}

/** The ways to apply a choice. During a comparison they name the side that gets it. */
function ApplyButtons({ name, target, context, pending, allPending, present, apply }: ApplyButtonsProps) {
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const { compared } = context;
  const side = useRunStores() === beside ? 1 : 0;
  const shared = compared ? [...settingsIn(compared.context), ...clientSettingsIn(compared.context)] : [];
  return (
    <div ref={bringIntoView}>
      <p role="status">{texts.notApplied(present)}</p>
      <button
        type="button"
        onClick={() => (compared ? replayWithSettings(side, allPending) : apply(pending))}
      >
        {compared
          ? texts.replayWith(compared.own, allPending.length)
          : withSettingWarnings(texts.fromNow, { values: pending, target }, context, words.offers)}
      </button>
      {shared.includes(name) && (
        <button type="button" onClick={() => replayWithSettings(side, allPending, shared)}>
          {texts.replayBoth}
        </button>
      )}
      {target === ALL_SERVERS && !compared && (
        <button type="button" onClick={() => compareWithSettings(allPending)}>
          {texts.sideBySide}
        </button>
      )}
    </div>
  );
}

/** The speed of a server is typed as commands a second. */
const SPEEDS = { name: 'speed', kind: 'count', min: 1, max: 100_000, presets: [] } as const;

function SettingRow({ name, target, isDisabled, settings, context }: SettingRowProps) {
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const id = useId();
  const stores = useRunStores();
  const owner = stores === beside ? SIDE_B : target;
  const allPending = usePendingSettings().filter((each) => each.target === owner);
  const chosen = allPending.find((each) => each.name === name)?.values;
  const choose = (values: SettingValues | null): void => setPendingSetting(owner, name, values);
  const choices = settingChoices(name, context);
  const parameters = Object.keys(choices[0] ?? {});
  const current = Object.fromEntries(parameters.map((each) => [each, settings.values[each] ?? '']));
  const textOf = (values: SettingValues): string => settingText(name, values, words);
  const options = new Map([...choices, current, chosen ?? current].map((values) => [textOf(values), values]));
  const pending = chosen && !isDisabled && textOf(chosen) !== textOf(current) ? chosen : null;
  const shown = pending ?? current;
  const isObsolete = chosen !== undefined && pending === null;
  useEffect(() => {
    if (isObsolete) setPendingSetting(owner, name, null);
  }, [isObsolete, owner, name]);
  const numeric = name === 'speed' ? SPEEDS : numericSettings[parameters[0] ?? ''];
  const label = words.menus.settings.names[name];
  const isDefault = (values: SettingValues) => areDefaults(values, context.config?.version);
  const type = (typed: number): void => choose(withTypedValue(name, shown, typed));
  function apply(values: SettingValues): void {
    if (context.compared) return replayWithSettings(stores === beside ? 1 : 0, [{ name, values }]);
    controls.perform(...settingActions(name, values, context, target));
    controls.play();
    choose(null);
    document.getElementById(id)?.focus();
  }
  return (
    <li className="setting" data-setting={name}>
      <span id={`${id}-name`}>{label}</span>
      {name !== 'speed' && <code>{parameters.join(', ')}</code>}
      <div className="setting-values">
        <SettingOptions {...{ id, options, isDisabled, isDefault }} shown={textOf(shown)} onChoose={choose} />
        {numeric && !isDisabled && <TypedSetting setting={numeric} label={label} onChange={type} />}
      </div>
      {name === 'memory' && shown['maxmemory'] !== '0' && hasShortValues(context) && (
        <p>{texts.memoryHint}</p>
      )}
      {pending && isNothingOnDisk(pending) && <p>{texts.deletesFiles}</p>}
      {!pending && (
        <SettingCaveatLines
          {...{ id, target, context }}
          shown={{ values: current, textOf }}
          servers={settings.servers}
          onApplyToAll={() => apply(current)}
        />
      )}
      {pending && (
        <ApplyButtons {...{ name, target, context, pending, allPending, apply }} present={textOf(current)} />
      )}
    </li>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** The heading of the client's rows. It scrolls into view if the clients' menu has opened the tab. */
function ClientHeading() {
  const { headings } = settingsTabTextsOf(useWords());
  const ref = useRef<HTMLLIElement>(null);
  const isWanted = useIsForClient();
  useEffect(() => {
    if (!isWanted) return;
    // The list's end first, so that as many rows as fit follow the heading.
    ref.current?.parentElement?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    bringIntoView(ref.current);
    chooseSettingsTarget(ALL_SERVERS);
  }, [isWanted]);
  return (
    <li ref={ref} className="settings-heading">
      <h3>{headings.client}</h3>
    </li>
  );
}

export function SettingsTab() {
  const texts = settingsTabTextsOf(useWords());
  const id = useId();
  const context = useOfferContext();
  const chosen = useSettingsTarget();
  // A comparison is replayed with a setting, and its configuration has none for a single server.
  const servers = context.compared ? [] : context.servers.filter((each) => !isRetired(each, context));
  const server = servers.length > 1 ? servers.find(({ name }) => name === chosen) : undefined;
  const target = server?.name ?? ALL_SERVERS;
  const isDisabled = server !== undefined && !acceptsCommands(server);
  const settings = useCurrentSettings(context, target);
  const run = useRunState((state) => state.run?.number);
  const ofServers = settingsIn(context, target);
  const ofClient = target === ALL_SERVERS ? clientSettingsIn(context) : [];
  const isClientFirst = context.config?.app !== 'none' && ofClient.length > 0;
  const rowsOf = (names: readonly SettingName[]) =>
    settings &&
    names.map((name) => (
      <SettingRow key={`${run} ${target} ${name}`} {...{ name, target, isDisabled, settings, context }} />
    ));
  return (
    <ul className="world-settings">
      {servers.length > 1 && (
        <li className="setting settings-target">
          <label htmlFor={id}>{texts.target}</label>
          <select id={id} value={target} onChange={(event) => chooseSettingsTarget(event.target.value)}>
            <option value={ALL_SERVERS}>{texts.allServers}</option>
            {servers.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
          {isDisabled && <p role="status">{texts.unreachable(target)}</p>}
        </li>
      )}
      {!isClientFirst && rowsOf(ofServers)}
      {settings && ofClient.length > 0 && <ClientHeading />}
      {rowsOf(ofClient)}
      {settings && isClientFirst && (
        <li className="settings-heading">
          <h3>{texts.headings.servers}</h3>
        </li>
      )}
      {isClientFirst && rowsOf(ofServers)}
    </ul>
  );
}
