// Compares two branches of one run side by side: starts the comparison, names both, and finds where they
// diverge.
import { controls, frames, useStore } from '../../store/index.ts';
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
 * Opens another branch beside the current one. Both play on from the end of the longer one, so that their
 * results show at once. If the other branch's end is unknown, the time of its last action is used.
 */
export function compareWithCurrent({ id, actions }: Branch): void {
  const otherEnd = useStore.getState().branches.ends?.[id] ?? actions.at(-1)?.at ?? 0;
  controls.compareBranch(id, actions, Math.max(frames.current()?.end ?? 0, otherEnd));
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
