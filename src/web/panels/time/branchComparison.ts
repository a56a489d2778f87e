// Compares two branches of one run side by side: starts the comparison, names both, and describes where they
// diverge.
import { controls, frames, useStore } from '../../store';
import type { Catalogue, TimeTexts } from '../../../i18n';
import { common, partingOf } from '../../../runs/timeline/branches';
import type { Branch } from '../../../runs/timeline/branches';
import { useWords } from '../../ui/words';
import { actionText, branchName, toBranchTree } from './actionText';
import type { BranchTree } from './actionText';

interface BranchPair {
  readonly tree: BranchTree;
  readonly own: Branch;
  readonly other: Branch;
  readonly parting: number;
}

/**
 * Opens another branch beside the current one. Both play on from the last instant that the current one has
 * reached, so that their results show at once.
 */
export function compareWithCurrent({ id, actions }: Branch): void {
  controls.compareBranch(id, actions, frames.current()?.end ?? 0);
  controls.showPanel('compare'); // it has the figures of both
}

/**
 * Returns the two compared branches and the instant at which they diverge, or null if no branches are
 * compared.
 */
export function useBranchPair(): BranchPair | null {
  const branches = useStore((state) => state.branches);
  const compared = useStore((state) => state.compared);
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

/** Describes the first action that differs between the two branches. `at` is its time, already formatted. */
export function differenceText(
  words: Catalogue,
  texts: TimeTexts,
  { own, other, parting }: BranchPair,
  at: string,
): string {
  const shared = common(own.actions, other.actions);
  const act = ({ actions }: Branch): string => {
    const next = actions[shared];
    return next?.at === parting ? actionText(words, next.action) : '–';
  };
  return `${texts.firstDifference(at)}: A ${act(own)} · B ${act(other)}`;
}
