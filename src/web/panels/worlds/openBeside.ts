// Opens a second world with the same actions as the first.
import { versionOfWorld } from '../../../runs/scenarios/compared.ts';
import { translateAction } from '../../../offers/actions/translation.ts';
import { controls, front, useStore } from '../../store/index.ts';
import type { Opening } from '../../store/index.ts';
import { filterUserActions } from '../time/actionText.ts';
import { checkWorld } from '../../store/runs/worldCheck.ts';
import { compareWith } from '../../store/runs/comparing.ts';

/** Starts a comparison with `other`, and repeats the user's actions in it, translated to its version. */
export function openBeside(other: Opening): void {
  if (checkWorld(other)) return;
  const { strip, branches } = useStore.getState();
  const mainCluster = controls.clusterIn(front);
  const version = versionOfWorld(other);
  const repeated = filterUserActions(branches, strip.actions).map((timed) => {
    if (!mainCluster || mainCluster.version === version) return timed;
    const servers = mainCluster.servers.map((node) => ({ ...node, version }));
    return {
      ...timed,
      action: translateAction(timed.action, mainCluster, { version, servers, notes: [] }, timed.at),
    };
  });
  const timeline = [...other.timeline, ...repeated].toSorted((a, b) => a.at - b.at);
  compareWith({ ...other, timeline, repeated });
}
