// The Settings tab, with a few settings of all servers and the client, or of one server. During a comparison
// they are those of one side, or of both.
import { useEffect, useId, useRef, useState } from 'react';
import { ALL_SERVERS } from '../../../engine/names.ts';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import {
  clientSettingsIn,
  clientSettingValues,
  maySettingLoseData,
  settingChoices,
  settingsIn,
} from '../../../offers/menus/settings.ts';
import { acceptsCommands, isMaster, serverNamed } from '../../../offers/actions/offer.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { isRetired } from '../../../story/state/servers.ts';
import { isUp } from '../../../story/state/run.ts';
import { chooseSettingsTarget, useIsForClient, useSettingsTarget } from '../../store/page/settingsTab.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { useOfferContext } from '../act/useOfferContext.ts';
import type { SettingScope } from './applySettings.ts';
import { LiveSettingRow } from './LiveSettingRow.tsx';
import type { CurrentSettings } from './LiveSettingRow.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './menus.css?inline';

addStyles(styles);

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

/** The heading of the client's rows. It scrolls into view if the clients' menu has opened the tab. */
function ClientHeading() {
  const { headings } = settingsTabTextsOf(useWords());
  const ref = useRef<HTMLLIElement>(null);
  const isWanted = useIsForClient();
  useEffect(() => {
    if (!isWanted) return;
    // The list's end first, so that as many rows as fit follow the heading.
    ref.current?.parentElement?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    ref.current?.scrollIntoView({ block: 'nearest' });
    chooseSettingsTarget(ALL_SERVERS);
  }, [isWanted]);
  return (
    <li ref={ref} className="settings-heading">
      <h3>{headings.client}</h3>
    </li>
  );
}

/**
 * Returns the world and its settings. While a choice reopens two compared runs, it returns those that `keep` has
 * saved, so that the rows keep their place and the focus.
 */
function useShownWorld() {
  const context = useOfferContext();
  const chosen = useSettingsTarget();
  const isComparing = useIsComparing();
  // A comparison is replayed with a setting, and its configuration has none for a single server.
  const servers = isComparing ? [] : context.servers.filter((each) => !isRetired(each, context));
  const server = servers.length > 1 ? servers.find(({ name }) => name === chosen) : undefined;
  const settings = useCurrentSettings(context, server?.name ?? ALL_SERVERS);
  const world = { context, servers, server, settings };
  const isReopening = isComparing && !(settings && context.compared?.context.config);
  const [before, setBefore] = useState<typeof world>({ ...world, settings: null });
  return { ...(isReopening ? before : world), keep: () => setBefore(isReopening ? before : world) };
}

interface ScopeRowProps extends Pick<ReturnType<typeof useShownWorld>, 'context' | 'servers'> {
  readonly scope: SettingScope;
  readonly isDisabled: boolean;
  readonly setForBoth: (isForBoth: boolean) => void;
}

/** The choice of what the settings apply to, and what to know before changing one. */
function ScopeRow({ context, servers, scope: { target, isForBoth }, isDisabled, setForBoth }: ScopeRowProps) {
  const texts = settingsTabTextsOf(useWords());
  const id = useId();
  const { compared } = context;
  if (!compared && servers.length < 2) return null;
  return (
    <li className="setting settings-target">
      <label htmlFor={id}>{texts.target}</label>
      {compared ? (
        <Select
          id={id}
          options={[
            ['own', texts.onlySide(compared.own)],
            ['both', texts.bothSides],
          ]}
          value={isForBoth ? 'both' : 'own'}
          onChange={(sides) => setForBoth(sides === 'both')}
        />
      ) : (
        <Select
          id={id}
          options={[[ALL_SERVERS, texts.allServers], ...servers.map(({ name }) => [name, name] as const)]}
          value={target}
          onChange={chooseSettingsTarget}
        />
      )}
      {compared && <p>{texts.replays}</p>}
      {isDisabled && <p role="status">{texts.unreachable(target)}</p>}
      {!compared && !isDisabled && maySettingLoseData(context) && <p role="status">{texts.mayLoseData}</p>}
    </li>
  );
}

export function SettingsTab() {
  const texts = settingsTabTextsOf(useWords());
  const { context, servers, server, settings, keep } = useShownWorld();
  const [isForBoth, setForBoth] = useState(false);
  const target = server?.name ?? ALL_SERVERS;
  const scope = { target, isForBoth };
  const isDisabled = server !== undefined && !acceptsCommands(server);
  const ofServers = settingsIn(context, target);
  const ofClient = target === ALL_SERVERS ? clientSettingsIn(context) : [];
  const isClientFirst = context.config?.app !== 'none' && ofClient.length > 0;
  const rowsOf = (names: readonly SettingName[]) =>
    settings &&
    names.map((name) => (
      <LiveSettingRow
        key={`${context.compared?.own} ${target} ${name}`}
        {...{ name, scope, isDisabled, settings, context }}
        beforeApply={keep}
      />
    ));
  return (
    <ul className="world-settings">
      <ScopeRow {...{ context, servers, scope, isDisabled, setForBoth }} />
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
