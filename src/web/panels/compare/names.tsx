// The display names of two compared worlds. A branch keeps its own name, a world with one changed setting is
// named after that setting, and any other after its preset or size.
import type { Config } from '../../../engine/config';
import { configAtStart } from '../../../engine/config';
import { versionName } from '../../../engine/versions';
import { upgradeOf, versionOfWorld } from '../../../runs/share/compared';
import { variantBetween } from '../../../runs/share/variants';
import { beside, front, useStateOf } from '../../store';
import type { RunStores } from '../../store';
import { versionsOfRun } from '../../ui/RunVersion';
import { clockText } from '../../ui/clock';
import { useWords } from '../../ui/words';
import { actionText } from '../time/actionText';
import { useBranchName } from '../time/compared';
import { worldName } from '../worlds/world';

const timeouts = ['cluster-node-timeout', 'down-after-milliseconds'] as const;

/**
 * Returns the display name of one of the two compared worlds. If their versions differ, the name starts with
 * the version. If only their planned upgrades differ, it starts with "current → target".
 */
export function useWorldName(stores: RunStores): string {
  const own = useStateOf(front, versionsOfRun);
  const other = useStateOf(beside, versionsOfRun);
  const name = useNameWithoutVersion(stores);
  const opened = useStateOf(front, (state) => state.opened);
  if (own !== other) return `${stores === front ? own : other} · ${name}`;
  const [a, b] = [opened?.world, opened?.other].map((world) => (world ? upgradeOf(world) : null));
  const goal = stores === front ? a : b;
  return goal && opened?.other && a !== b ? `${own} → ${versionName(goal)} · ${name}` : name;
}

/**
 * Names one of two runs of the same world by its first action that the other lacks, or else by the one that
 * it lacks. Two branches become such runs when they are opened from a URL. Null for different worlds.
 */
function useNameByAction(stores: RunStores): string | null {
  const words = useWords();
  const otherStores = stores === front ? beside : front;
  const own = useStateOf(stores, ({ strip }) => strip.actions);
  const other = useStateOf(otherStores, ({ strip }) => strip.actions);
  const a = useStateOf(front, ({ run }) => run);
  const b = useStateOf(beside, ({ run }) => run);
  const opened = useStateOf(front, (state) => state.opened);
  if (!a || !b || !opened?.other || JSON.stringify(a.config) !== JSON.stringify(b.config)) return null;
  if (versionOfWorld(opened.world) !== versionOfWorld(opened.other)) return null;
  const firstOnlyIn = (actions: typeof own, rest: typeof own) => {
    const known = new Set(rest.map(({ at, action }) => JSON.stringify([at, action])));
    return actions.find(({ at, action }) => !known.has(JSON.stringify([at, action])));
  };
  const done = firstOnlyIn(own, other);
  const missing = firstOnlyIn(other, own);
  if (done) return words.time.branch(actionText(words, done.action), clockText(done.at));
  return missing ? words.time.without(actionText(words, missing.action)) : null;
}

/**
 * Returns the one or two settings in which the second configuration differs, written as in redis.conf. Null
 * if it differs in more, or in anything that the Settings tab does not have.
 */
function settingBetween(first: Config, second: Config): string | null {
  const flat = ({ parameters, connections: _, ...fields }: Config): Record<string, unknown> => ({
    ...fields,
    ...parameters,
  });
  const before = flat(configAtStart(first));
  const changed = Object.entries(flat(configAtStart(second))).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]),
  );
  const isSetting = (name: string): boolean =>
    name in second.parameters || /^(?:cluster-|down-after|quorum|command-time)/.test(name);
  if (changed.length === 0 || changed.length > 2 || !changed.every(([name]) => isSetting(name))) return null;
  const print = (value: unknown): string =>
    typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value) || '""';
  return changed.map(([name, value]) => `${name} ${print(value)}`).join(', ');
}

function useNameWithoutVersion(stores: RunStores): string {
  const words = useWords();
  const texts = words.compare;
  const own = useStateOf(front, (state) => state.run);
  const other = useStateOf(beside, (state) => state.run);
  const branch = useBranchName(stores === front ? 'own' : 'other');
  const byAction = useNameByAction(stores);
  const variant = stores === beside && own && other ? variantBetween(own.config, other.config) : null;
  // A pasted deployment can have any timeout, so each side is named by its own.
  const isPasted = own && other && own.config.servers.length > 0 && other.config.servers.length > 0;
  const timeout = isPasted && timeouts.find((name) => own.config[name] !== other.config[name]);
  if (timeout)
    return (
      branch ??
      `${timeout} ${(stores === front ? own : other).config[timeout].toLocaleString(words.language)} ms`
    );
  const isAlike = worldName(words, own) === worldName(words, other);
  const name =
    (isAlike ? byAction : null) ??
    (stores === beside && own && other?.preset === null ? settingBetween(own.config, other.config) : null) ??
    worldName(words, stores === front ? own : other);
  return branch ?? (variant ? texts.variants[variant] : name);
}

/** The badge "A" for the main world, or "B" for the compared one. */
export const Letter = ({ of }: { readonly of: RunStores }) => (
  <span className="world-letter">{of === front ? 'A' : 'B'}</span>
);
