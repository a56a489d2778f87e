// The display names of two compared worlds. A branch keeps its own name, two worlds that differ in a setting
// are named after its values, two deployments after their kind, and any other after its preset or size.
import type { Config } from '../../../engine/config.ts';
import { configAtStart } from '../../../engine/config.ts';
import { versionName } from '../../../engine/versions/index.ts';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { upgradeOf, versionOfWorld } from '../../../runs/scenarios/compared.ts';
import { variantBetween } from '../../../runs/scenarios/variants.ts';
import { parameterValue } from '../../../story/commands/parameterChanges.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { beside, front, useStateOf } from '../../store/index.ts';
import type { RunStores } from '../../store/index.ts';
import { useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { versionsOfRun } from '../../ui/controls/RunVersion.tsx';
import { clockText } from '../../ui/run/clock.ts';
import { useWords } from '../../ui/words.tsx';
import { actionText } from '../time/actionText.ts';
import { useBranchName } from '../time/branchComparison.ts';
import { worldName } from './worldName.ts';

/** The indexes of side A and side B, and their stores. */
export const sides = [0, 1] as const;
export const bothStores = [front, beside] as const;

const timeoutSettings = ['cluster-node-timeout', 'down-after-milliseconds'] as const;

/**
 * Returns the display name of one of the two compared worlds. If their versions differ, the name starts with
 * the version. If only their planned upgrades differ, it starts with "current → target".
 */
export function useComparedWorldName(stores: RunStores): string {
  const versionsA = useStateOf(front, versionsOfRun);
  const versionsB = useStateOf(beside, versionsOfRun);
  const name = useNameWithoutVersion(stores);
  const opened = useStateOf(front, (state) => state.opened);
  if (versionsA !== versionsB) return `${stores === front ? versionsA : versionsB} · ${name}`;
  const [upgradeA, upgradeB] = [opened?.world, opened?.other].map((world) =>
    world ? upgradeOf(world) : null,
  );
  const upgradeTarget = stores === front ? upgradeA : upgradeB;
  return upgradeTarget && opened?.other && upgradeA !== upgradeB
    ? `${versionsA} → ${versionName(upgradeTarget)} · ${name}`
    : name;
}

/**
 * Returns a name for one of two runs of the same world: its first action that the other run lacks, or else
 * "without" the first action that only the other run has. Two branches that are opened from a URL are named
 * this way. Null for different worlds.
 */
function useNameByAction(stores: RunStores): string | null {
  const words = useWords();
  const otherStores = stores === front ? beside : front;
  const own = useStateOf(stores, ({ strip }) => strip.actions);
  const other = useStateOf(otherStores, ({ strip }) => strip.actions);
  const runA = useStateOf(front, ({ run }) => run);
  const runB = useStateOf(beside, ({ run }) => run);
  const opened = useStateOf(front, (state) => state.opened);
  if (!runA || !runB || !opened?.other || JSON.stringify(runA.config) !== JSON.stringify(runB.config))
    return null;
  if (versionOfWorld(opened.world) !== versionOfWorld(opened.other)) return null;
  const firstOnlyIn = (actions: typeof own, rest: typeof own) => {
    const known = new Set(rest.map(({ at, action }) => JSON.stringify([at, action])));
    return actions.find(({ at, action }) => !known.has(JSON.stringify([at, action])));
  };
  const extraAction = firstOnlyIn(own, other);
  const missingAction = firstOnlyIn(other, own);
  if (extraAction) return words.time.branch(actionText(words, extraAction.action), clockText(extraAction.at));
  return missingAction ? words.time.without(actionText(words, missingAction.action)) : null;
}

/** Returns a configuration's fields and parameters at time 0, by name. */
function flatSettings(config: Config): Readonly<Record<string, unknown>> {
  const { parameters, connections: _, ...fields } = configAtStart(config);
  return { ...fields, ...parameters };
}

/**
 * Returns the names of the one or two settings in which the second configuration differs. Empty if it differs
 * in more, or in anything that the Settings tab does not have.
 */
function changedSettings(first: Config, second: Config): readonly string[] {
  const before = flatSettings(first);
  const changed = Object.entries(flatSettings(second))
    .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]))
    .map(([name]) => name);
  const isSetting = (name: string): boolean =>
    name in second.parameters ||
    /^(?:cluster-|down-after|quorum|rate$|command-time|client-|cache-ttl|database-)/.test(name);
  return changed.length <= 2 && changed.every(isSetting) ? changed : [];
}

const printValue = (value: unknown): string =>
  typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value) || '""';

const printSettings = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} ${printValue(value)}`)
    .join(', ');

/**
 * Returns a name for one of two compared worlds: the settings in which they differ, with this world's values,
 * written as in redis.conf. Null if they differ in more than two settings, or in anything else.
 */
function useNameBySettings(stores: RunStores): string | null {
  const words = useWords();
  const mitigation = useReplayedMitigation();
  const runA = useStateOf(front, (state) => state.run);
  const runB = useStateOf(beside, (state) => state.run);
  if (mitigation?.kind === 'replica') return compareTextsOf(words).withReplica[stores === front ? 0 : 1];
  if (mitigation?.changedAt) {
    const { before, after } = compareTextsOf(words).changed;
    const isOld = (stores === front) === (mitigation.kind === 'withChange');
    const values = isOld ? mitigation.current : mitigation.values;
    return (Object.keys(values).length <= 2 && printSettings(values)) || (isOld ? before : after);
  }
  if (mitigation) return printSettings(stores === front ? mitigation.current : mitigation.values);
  if (!runA || runB?.preset !== null) return null;
  const { config } = stores === front ? runA : runB;
  const describe = (name: string): string => {
    const value = flatSettings(config)[name] ?? parameterValue(name, config, []);
    if (typeof value === 'number' && /^(?:client-timeout|cache-ttl|database-timeout)$/.test(name))
      return `${name} ${settingText('clientTimeout', { [name]: String(value) }, words)}`;
    return value === undefined ? compareTextsOf(words).byDefault(name) : `${name} ${printValue(value)}`;
  };
  return changedSettings(runA.config, runB.config).map(describe).join(', ') || null;
}

function useNameWithoutVersion(stores: RunStores): string {
  const words = useWords();
  const texts = compareTextsOf(words);
  const runA = useStateOf(front, (state) => state.run);
  const runB = useStateOf(beside, (state) => state.run);
  const branch = useBranchName(stores === front ? 'own' : 'other');
  const byAction = useNameByAction(stores);
  const bySettings = useNameBySettings(stores);
  if (useReplayedMitigation() && bySettings) return bySettings;
  const [kindA, kindB] = [runA, runB].map((run) => run && configAtStart(run.config).deployment);
  if (kindA && kindB && kindA !== kindB) return texts.deployments[stores === front ? kindA : kindB];
  const variant = stores === beside && runA && runB ? variantBetween(runA.config, runB.config) : null;
  // A pasted deployment can have any timeout, so each side is named by its own.
  const isPasted = runA && runB && runA.config.servers.length > 0 && runB.config.servers.length > 0;
  const timeout = isPasted && timeoutSettings.find((name) => runA.config[name] !== runB.config[name]);
  if (timeout)
    return (
      branch ??
      `${timeout} ${(stores === front ? runA : runB).config[timeout].toLocaleString(words.language)} ms`
    );
  const haveSameName = worldName(words, runA) === worldName(words, runB);
  const name =
    (haveSameName ? byAction : null) ?? bySettings ?? worldName(words, stores === front ? runA : runB);
  return branch ?? (variant && !bySettings ? texts.variants[variant] : name);
}

/** The badge "A" for the main world, or "B" for the compared one. */
export const WorldLetter = ({ of }: { readonly of: RunStores }) => (
  <span className="world-letter">{of === front ? 'A' : 'B'}</span>
);
