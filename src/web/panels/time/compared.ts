// Two branches side by side: their names, and where they part.
import { controls, useStore } from '../../store';
import type { Catalogue, TimeTexts } from '../../../i18n';
import { common, partingOf } from '../../../runs/timeline/branches';
import type { Branch } from '../../../runs/timeline/branches';
import { useWords } from '../../ui/words';
import { actionText, branchName, treeOf } from './actionText';
import type { Tree } from './actionText';

interface Pair {
  readonly tree: Tree;
  readonly own: Branch;
  readonly other: Branch;
  readonly parting: number;
}

/** The comparison begins so long before the branches part, to show that they are alike until then. */
const LEAD_US = 300_000;

/** Shows another branch beside the current one, both from where they part. */
export function compareWithCurrent({ id, actions }: Branch): void {
  const { branches } = useStore.getState();
  const own = treeOf(branches).all.find((branch) => branch.id === branches.current);
  if (!own) return;
  controls.compareBranch(id, actions, Math.max(0, partingOf(own.actions, actions) - LEAD_US));
  controls.show('compare'); // it has the figures of both
}

/** Null while no other branch of the run stands beside it. */
export function usePair(): Pair | null {
  const branches = useStore((state) => state.branches);
  const compared = useStore((state) => state.compared);
  const tree = treeOf(branches);
  const own = tree.all.find(({ id }) => id === branches.current);
  const other = tree.all.find(({ id }) => id === compared);
  return own && other ? { tree, own, other, parting: partingOf(own.actions, other.actions) } : null;
}

/** Null when no branches are compared. */
export function useBranchName(which: 'own' | 'other'): string | null {
  const pair = usePair();
  const words = useWords();
  const texts = words.time;
  return pair && branchName({ words, texts }, pair.tree, pair[which]);
}

/** The first action that differs, in each of the two branches. */
export function differenceText(
  words: Catalogue,
  texts: TimeTexts,
  { own, other, parting }: Pair,
  at: string,
): string {
  const shared = common(own.actions, other.actions);
  const act = ({ actions }: Branch): string => {
    const next = actions[shared];
    return next?.at === parting ? actionText(words, next.action) : '–';
  };
  return `${texts.firstDifference(at)}: A ${act(own)} · B ${act(other)}`;
}
