// Opens "Sentinel or Cluster?" on the current Redis version.
import { designWorlds } from '../../../runs/scenarios/designs.ts';
import { controls } from '../../store/index.ts';
import { nextVersion } from '../../store/runs/opening.ts';
import { compareWorlds } from '../../store/runs/comparing.ts';

export function openDesigns(): void {
  const version = nextVersion();
  controls.followKey(null); // the new worlds do not have that key
  compareWorlds(...designWorlds(version && { version }));
  controls.showPanel('story');
}
