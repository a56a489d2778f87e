// The world from which a panel makes offers. It stays the same object until something changes on which offers depend.
import { useMemo } from 'react';
import { useHere } from '../../ui/runStores';
import type { World } from '../../../scene/offers/offer';
import { apartIn, worldOf } from '../../../scene/offers/context';

export function useWorld(): World {
  const nodes = useHere((state) => state.nodes);
  const run = useHere((state) => state.run);
  const apart = useHere(({ notes }) => apartIn(notes).join(' '));
  return useMemo(() => worldOf({ nodes, run }, apart === '' ? [] : apart.split(' ')), [nodes, run, apart]);
}
