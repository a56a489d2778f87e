// Opens the cluster of "Split it", and offers the way back to the single server.
import { hasSlots, isServer } from '../../../scene/diagram/servers';
import { controls, useStore } from '../../store';
import { leaveFor } from '../time/keeping';
import { splitOf } from './split';

export function openSplit(): void {
  const { run, notes, nodes, speed, director } = useStore.getState();
  const server = nodes.filter(isServer).find(hasSlots);
  if (run?.config.deployment !== 'standalone' || !server) return;
  leaveFor(() => controls.openAt({ playing: true, speed, director }, splitOf(run, notes, server)));
}
