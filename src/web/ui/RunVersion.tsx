// The name of the version that a run's servers have now, or of several.
import { versionNames } from '../../engine/versions';
import { beside, useStateOf, useStore } from '../store';
import type { State } from '../store';

/** An empty lab has the version with which its servers will start. */
export const versionsOfRun = ({ run, nodes }: Pick<State, 'run' | 'nodes'>): string =>
  versionNames(nodes.length > 0 || !run ? nodes : [run.config]);

/** Nothing while two worlds with different versions are compared: their names say which. */
export function RunVersion() {
  const own = useStore(versionsOfRun);
  const other = useStateOf(beside, versionsOfRun);
  const comparing = useStore((state) => state.comparing);
  return comparing && own !== other ? null : <span className="run-version">{own}</span>;
}
