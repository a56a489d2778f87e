// The names of two worlds: a branch by its own name, the same world with another setting by that setting, others by what
// they are.
import { variantBetween } from '../../../runs/share/variants';
import { beside, front, useStateOf } from '../../store';
import type { RunStores } from '../../store';
import { versionsOfRun } from '../../ui/RunVersion';
import { useWords } from '../../ui/words';
import { useBranchName } from '../time/compared';
import { worldName } from '../worlds/world';

const timeouts = ['cluster-node-timeout', 'down-after-milliseconds'] as const;

/** Two worlds that differ in their versions are named by these first. */
export function useWorldName(stores: RunStores): string {
  const [own, other] = [useStateOf(front, versionsOfRun), useStateOf(beside, versionsOfRun)];
  const name = useNameWithoutVersion(stores);
  return own === other ? name : `${stores === front ? own : other} · ${name}`;
}

function useNameWithoutVersion(stores: RunStores): string {
  const words = useWords();
  const texts = words.compare;
  const own = useStateOf(front, (state) => state.run);
  const other = useStateOf(beside, (state) => state.run);
  const branch = useBranchName(stores === front ? 'own' : 'other');
  const variant = stores === beside && own && other ? variantBetween(own.config, other.config) : null;
  // The timeout of a pasted deployment is any number, so each side says its own.
  const isPasted = own && other && own.config.servers.length > 0 && other.config.servers.length > 0;
  const timeout = isPasted && timeouts.find((name) => own.config[name] !== other.config[name]);
  if (timeout)
    return (
      branch ??
      `${timeout} ${(stores === front ? own : other).config[timeout].toLocaleString(words.language)} ms`
    );
  return branch ?? (variant ? texts.variants[variant] : worldName(words, stores === front ? own : other));
}

export const Letter = ({ of }: { readonly of: RunStores }) => (
  <span className="world-letter">{of === front ? 'A' : 'B'}</span>
);
