// Chooses the setting of the client, or the traffic, that might have spared the application's users. Pure.
import type { Config } from '../../engine/config';
import type { Note } from '../../engine/record';
import type { SettingValues } from '../../i18n/texts/stage/menus';
import type { MitigationKind } from '../../i18n/texts/story/mitigation';
import { isPromotion } from '../../story/state/facts';
import type { OfferContext } from '../actions/offer';

const SECOND_US = 1_000_000;
/** A timeout that outlasts a failover with Redis's usual settings. */
const LONG_TIMEOUT_S = 60;
/** The share of the database's rate at which its queue stays short without any cache. */
const SAFE_LOAD = 0.8;

interface AppChoice {
  readonly kind: MitigationKind;
  readonly current: SettingValues;
  readonly values: SettingValues;
}

const choice = (kind: MitigationKind, name: string, from: string, to: string): AppChoice => ({
  kind,
  current: { [name]: from },
  values: { [name]: to },
});

/** `since` has the notes from the incident's first fault on. */
export function chooseForApp(
  { blockers, rate = 0 }: OfferContext,
  config: Config,
  since: readonly Note[],
): AppChoice | null {
  const {
    app,
    'database-rate': databaseRate,
    'client-timeout': clientTimeout,
    'client-retry': clientRetry,
  } = config;
  const has = (type: Note['type']): boolean => since.some((note) => note.type === type);
  if (blockers.length > 0)
    return config['client-discovery'] === 'fixed' &&
      config.deployment !== 'replication' &&
      has('appFailing') &&
      since.some(isPromotion)
      ? choice('followMaster', 'client-discovery', 'fixed', 'auto')
      : null;
  if (has('ordersDoubled') && clientRetry) return choice('noRetry', 'client-retry', 'yes', 'no');
  if (!has('appFailing') || has('ordersLost')) return null;
  if (app === 'cache')
    return rate > databaseRate && !has('appRecovered')
      ? choice('lessTraffic', 'rate', `${rate}`, `${Math.ceil(SAFE_LOAD * databaseRate)}`)
      : null;
  return clientRetry && clientTimeout < LONG_TIMEOUT_S * SECOND_US
    ? choice('longerTimeout', 'client-timeout', `${clientTimeout / SECOND_US}s`, `${LONG_TIMEOUT_S}s`)
    : null;
}
