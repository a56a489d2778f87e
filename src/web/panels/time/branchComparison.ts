// Names two compared branches of one run, and finds where they diverge.
import { useStore } from '../../store/index.ts';
import { comparedBranch, useOpenRuns } from '../../store/runs/openRuns.ts';
import { partingOf } from '../../../runs/timeline/branches.ts';
import type { Branch } from '../../../runs/timeline/branches.ts';
import { useWords } from '../../ui/words.tsx';
import { branchName, toBranchTree } from './actionText.ts';
import type { BranchTree } from './actionText.ts';

interface BranchPair {
  readonly tree: BranchTree;
  readonly own: Branch;
  readonly other: Branch;
  readonly parting: number;
}

/**
 * Returns the two compared branches and the instant at which they diverge, or null if no branches are
 * compared.
 */
export function useBranchPair(): BranchPair | null {
  const branches = useStore((state) => state.branches);
  const compared = useOpenRuns(comparedBranch);
  const tree = toBranchTree(branches);
  const own = tree.all.find(({ id }) => id === branches.current);
  const other = tree.all.find(({ id }) => id === compared);
  return own && other ? { tree, own, other, parting: partingOf(own.actions, other.actions) } : null;
}

/** Returns the label of the current or the other compared branch, or null if no branches are compared. */
export function useBranchName(which: 'own' | 'other'): string | null {
  const pair = useBranchPair();
  const words = useWords();
  const texts = words.time;
  return pair && branchName({ words, texts }, pair.tree, pair[which]);
}
