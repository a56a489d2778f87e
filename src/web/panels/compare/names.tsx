// The names of two worlds: a branch by its own name, the same world with another setting by that setting, others by what
// they are.
import { variantBetween } from '../../../runs/share/variants';
import { beside, front, useStateOf } from '../../store';
import type { Room } from '../../store';
import { useWords } from '../../ui/words';
import { useBranchName } from '../time/compared';
import { worldName } from '../worlds/world';

export function useWorldName(room: Room): string {
  const words = useWords();
  const texts = words.compare;
  const own = useStateOf(front, (state) => state.run);
  const other = useStateOf(beside, (state) => state.run);
  const branch = useBranchName(room === front ? 'own' : 'other');
  const variant = room === beside && own && other ? variantBetween(own.config, other.config) : null;
  return branch ?? (variant ? texts.variants[variant] : worldName(words, room === front ? own : other));
}

export const Letter = ({ of }: { readonly of: Room }) => (
  <span className="world-letter">{of === front ? 'A' : 'B'}</span>
);
