// Predicts the next steps outside a cluster: those of the sentinels, or those that the user must take by
// hand. Pure.
import { isClientName, isTrafficName } from '../../engine/names.ts';
import type { OutageCause, ServerView } from '../state/run.ts';
import { namesCutFromClients, EMPTY_FORECAST, serversOf, forecastOfSteps } from './forecastTypes.ts';
import type { StepForecast, ForecastInput } from './forecastTypes.ts';

/** Returns the remaining steps of a Sentinel failover, or why there will be none. */
export function forecastSentinels({ nodes }: ForecastInput): StepForecast {
  const acting = serversOf(nodes).find(({ forecast }) => forecast);
  if (!acting?.forecast || !acting.sentinelOutlook) return EMPTY_FORECAST;
  const { outcome, steps, obstacle, isDelayed } = acting.forecast;
  const { master, missedBy } = acting.sentinelOutlook;
  const node = master ?? acting.name;
  const decidesAlone = nodes.some((one) => one.role === 'sentinel' && one.quorum === 1);
  const ahead = forecastOfSteps(
    node,
    steps.includes('suspect') && (missedBy.length === 1 ? 'sentinelMisses' : 'sentinelsMiss'),
    steps.includes('agree') && !decidesAlone && 'sentinelsAgree',
    steps.includes('elect') && 'sentinelLeads',
    steps.includes('promote') && 'sentinelPromotes',
    outcome === 'takeover' && 'clientsTold',
  );
  return { ...ahead, never: obstacle && { ...obstacle, node }, isDelayed };
}

/** The outage causes that switching to another master would end. */
const MASTER_GONE_CAUSES: ReadonlySet<OutageCause> = new Set([
  'dead',
  'frozen',
  'unreachable',
  'oldAddress',
  'readOnly',
] as const);

/**
 * Returns the steps by which the user can end an outage without sentinels: promote a replica, repoint the
 * clients, or restart the master.
 */
export function forecastManualRepair(now: ForecastInput): StepForecast {
  const blocker = now.ring[0]?.blocker;
  if (!blocker || !MASTER_GONE_CAUSES.has(blocker.cause)) return EMPTY_FORECAST;
  const servers = serversOf(now.nodes).filter(({ spare }) => !spare);
  // R18. For a moment of a FAILOVER there is no master, and the old one refuses REPLICAOF.
  if (servers.some(({ relations }) => relations.handsOver)) return EMPTY_FORECAST;
  const unreachable = namesCutFromClients(now, (name) => isTrafficName(name) || isClientName(name));
  const isUsable = ({ name, process, cutOff }: ServerView): boolean =>
    process === 'up' && !(blocker.client === null ? cutOff : unreachable.includes(name));
  const usable = servers.filter(isUsable).toSorted((a, b) => b.slots.length - a.slots.length);
  const master = usable.find(({ role, isEndpoint }) => role === 'master' && !isEndpoint);
  if (master) return forecastOfSteps(master.name, 'repoint');
  const replica = usable.find(({ role }) => role === 'replica');
  // The missing master may be the only server with all acknowledged writes.
  const missingMaster = servers.find(({ name }) => name === blocker.node);
  // A master that still feeds a replica is healthy: it is the clients' network that needs the repair.
  const receivesItsWrites = (one: ServerView): boolean =>
    one.process === 'up' && one.master === blocker.node && one.linkUp && one.prospects?.feed !== 'blocked';
  if (blocker.cause === 'unreachable' && missingMaster?.role === 'master' && servers.some(receivesItsWrites))
    return EMPTY_FORECAST;
  const isBehind = ({ relations }: ServerView): boolean =>
    relations.lacksWritesOf.includes(blocker.node ?? '');
  if (
    replica &&
    missingMaster?.process === 'dead' &&
    missingMaster.relations.lacksWritesOf.length === 0 &&
    usable.every(isBehind)
  )
    return blocker.cause === 'dead' && missingMaster.role === 'master'
      ? forecastOfSteps(missingMaster.name, 'restart')
      : EMPTY_FORECAST;
  // The replica answers REPLICAOF with -LOADING.
  if (replica?.condition === 'loading') return EMPTY_FORECAST;
  if (replica) return forecastOfSteps(replica.name, 'promoteByHand', !replica.isEndpoint && 'repoint');
  // A master that returns empty would wipe a replica that is only frozen or cut off.
  if (servers.some(({ role, process }) => role === 'replica' && process !== 'dead')) return EMPTY_FORECAST;
  return blocker.cause === 'dead' && blocker.node !== null
    ? forecastOfSteps(blocker.node, 'restart')
    : EMPTY_FORECAST;
}
