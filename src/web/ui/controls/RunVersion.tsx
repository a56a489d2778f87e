// The label with the Redis or Valkey versions that a run's servers have now.
import { DEFAULT_VERSION, versionName, versionNames } from '../../../engine/versions/index.ts';
import { beside, useStateOf, useStore } from '../../store/index.ts';
import type { State } from '../../store/index.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';

/**
 * Returns the names of the versions that the run's servers have. For a lab without servers, it is the version
 * with which they will start.
 */
export const versionsOfRun = ({ run, nodes }: Pick<State, 'run' | 'nodes'>): string =>
  versionNames(nodes.length > 0 || !run ? nodes : [run.config]);

/**
 * Shows the run's versions. Renders nothing while two worlds with different versions are compared, since
 * their names say it.
 */
export function RunVersion() {
  const own = useStore(versionsOfRun);
  const other = useStateOf(beside, versionsOfRun);
  const comparing = useIsComparing();
  if (comparing && own !== other) return null;
  return (
    <span className="run-version" data-default={own === versionName(DEFAULT_VERSION)}>
      {own}
    </span>
  );
}
