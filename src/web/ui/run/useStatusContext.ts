// Gives a panel the context from which a node's status is computed, so that it describes the node as the
// stage does.
import { useMemo } from 'react';
import { statusContextOf } from '../../../scene/diagram/status.ts';
import type { StatusContext } from '../../../scene/diagram/status.ts';
import { useRunState } from './runStores.tsx';

export function useStatusContext(): StatusContext {
  const nodes = useRunState((state) => state.nodes);
  const ring = useRunState((state) => state.ring);
  const cuts = useRunState((state) => state.cuts);
  const deployment = useRunState(({ run }) => run?.config.deployment ?? 'cluster');
  return useMemo(() => statusContextOf({ nodes, ring, cuts }, deployment), [nodes, ring, cuts, deployment]);
}
