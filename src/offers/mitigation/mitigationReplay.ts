// Builds the run that repeats the user's actions with a mitigation or another setting in force. Pure.
import type { Config } from '../../engine/config.ts';
import type { Action, Instant, TimedAction } from '../../engine/record.ts';
import type { SettingValues } from '../../i18n/texts/stage/menus.ts';
import { broadcastCommand } from '../actions/broadcastSettings.ts';
import { LEAD_US } from './mitigation.ts';
import type { Mitigation } from './mitigation.ts';
import { canonicalParameter, parameterChangeOf } from '../../story/commands/parameterChanges.ts';

interface RunInputs {
  /** The configuration at time 0. */
  readonly config: Config;
  readonly timeline: readonly TimedAction[];
}

const otherParameters = <Value>(pairs: readonly (readonly [string, Value])[], values: SettingValues) =>
  pairs.filter(([name]) => !Object.hasOwn(values, canonicalParameter(name)));

/** Returns what a mitigation of the application sets in the configuration, and its name in the action `workload`. */
function workloadChangeOf({ kind, values }: Mitigation): readonly [Partial<Config>, string] | null {
  const amount = Number.parseFloat(Object.values(values)[0] ?? '');
  switch (kind) {
    case 'followMaster':
      return [{ 'client-discovery': 'auto' }, 'clientDiscovery'];
    case 'noRetry':
      return [{ 'client-retry': false }, 'clientRetry'];
    case 'longerTimeout':
      return [{ 'client-timeout': (amount * 1_000_000) as Config['client-timeout'] }, 'clientTimeout'];
    case 'lessTraffic':
      return [{ rate: amount }, 'rate'];
    default:
      return null;
  }
}

/** Returns the timeline without the changes of one setting of the workload. */
const withoutSetting = (timeline: RunInputs['timeline'], name: string): RunInputs['timeline'] =>
  timeline.flatMap((timed) => {
    if (timed.action.type !== 'workload') return timed;
    const kept = Object.entries(timed.action).filter(([key, value]) => key !== name && value !== undefined);
    return kept.length > 1 ? { ...timed, action: { ...Object.fromEntries(kept), type: 'workload' } } : [];
  });

/** Returns the action without its changes of these parameters, or null if it does nothing else. */
function withoutOverrides(action: Action, values: SettingValues): Action | null {
  // Deleting files is a part of "On disk: nothing", and would take a dead server's append-only file.
  if (action.type === 'erase' && Object.hasOwn(values, 'appendonly')) return null;
  const change = parameterChangeOf(action);
  const kept = otherParameters(change?.pairs ?? [], values);
  if (!change || kept.length === change.pairs.length) return action;
  if (kept.length === 0) return null;
  const words = [...change.head, ...kept.flat()];
  if (action.type === 'type') return { ...action, line: words.join(' ') };
  return action.type === 'command' ? { ...action, argv: words } : action;
}

const withoutParameters = (timeline: RunInputs['timeline'], values: SettingValues): RunInputs['timeline'] =>
  timeline.flatMap((timed) => {
    const action = withoutOverrides(timed.action, values);
    return action ? { ...timed, action } : [];
  });

const serversWithout = ({ servers }: Config, values: SettingValues): Config['servers'] =>
  servers.map((server) => ({
    ...server,
    parameters: Object.fromEntries(otherParameters(Object.entries(server.parameters), values)),
  }));

/** Returns a run with a field of its configuration changed, and without the actions that would override it. */
export function withSettingFromStart(
  { config, timeline }: RunInputs,
  field: keyof Config,
  value: number | boolean | string,
): RunInputs {
  const inWorkload = field.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  return {
    config: { ...config, servers: serversWithout(config, { [field]: '' }), [field]: value },
    timeline: withoutSetting(withoutParameters(timeline, { [field]: '' }), inWorkload),
  };
}

function configWith(config: Config, { kind, values }: Mitigation): Config {
  const servers = serversWithout(config, values);
  if (kind !== 'shorterTimeout' && kind !== 'replica')
    return { ...config, servers, parameters: { ...config.parameters, ...values } };
  const fields = Object.entries(values).map(([name, value]) => [name, Number(value)] as const);
  const deployment = 'sentinels' in values ? 'sentinel' : config.deployment;
  return { ...config, servers, deployment, ...Object.fromEntries(fields) };
}

/** Whether the Settings tab sends actions like this one. */
const isPartOfSetting = (action: Action): boolean =>
  ['cpu', 'workload', 'erase'].includes(action.type) ||
  (action.type === 'command' && /^(?:config|sentinel) (?:set|rewrite)/i.test(action.argv.join(' ')));

/** Returns the timeline with the user's change of settings made before the incident too, or not at all. */
function withOtherSettings(timeline: RunInputs['timeline'], mitigation: Mitigation): RunInputs['timeline'] {
  const { kind, values, changedAt = [], since = 0 } = mitigation;
  const changes = timeline.filter(({ at, action }) => changedAt.includes(at) && isPartOfSetting(action));
  if (kind === 'withChange') {
    const at = Math.max(0, since - LEAD_US) as Instant;
    return [...changes.map(({ action }) => ({ at, action })), ...timeline].toSorted((a, b) => a.at - b.at);
  }
  // A restart repeats the settings that its server may have missed.
  return timeline.flatMap((timed) =>
    changes.includes(timed)
      ? []
      : timed.at > Math.min(...changedAt)
        ? withoutParameters([timed], values)
        : timed,
  );
}

/**
 * Returns the configuration and timeline of the user's run with the mitigation in force from time 0, and
 * without the commands that would override it. A world that began without replicas would refuse every write,
 * so it gets min-replicas-to-write only when the replay begins.
 */
export function mitigatedRun({ config, timeline }: RunInputs, mitigation: Mitigation): RunInputs {
  const { kind, values, from } = mitigation;
  if (mitigation.changedAt) return { config, timeline: withOtherSettings(timeline, mitigation) };
  const change = workloadChangeOf(mitigation);
  if (change) return { config: { ...config, ...change[0] }, timeline: withoutSetting(timeline, change[1]) };
  const repeated = withoutParameters(timeline, values);
  if (kind !== 'minReplicas' || config.replicas > 0)
    return { config: configWith(config, mitigation), timeline: repeated };
  const commands = [
    broadcastCommand('CONFIG', 'SET', ...Object.entries(values).flat()),
    broadcastCommand('CONFIG', 'REWRITE'),
  ].map((action) => ({ at: from as Instant, action }));
  return { config, timeline: [...repeated, ...commands].toSorted((a, b) => a.at - b.at) };
}
