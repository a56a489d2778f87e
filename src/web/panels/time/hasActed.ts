// Tells whether the user has acted in the open run; only then is it worth saving. Actions that came with a
// scenario or a link do not count.
import type { BranchList } from '../../store';

export const hasActed = ({
  branches: { all, given },
}: {
  readonly branches: Pick<BranchList, 'all' | 'given'>;
}): boolean => all.length > 1 || (all[0]?.own.length ?? 0) > given;
