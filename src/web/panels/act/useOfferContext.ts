// The world from which a panel makes offers. It stays the same object until something changes on which offers depend.
import { useMemo } from 'react';
import { useRunState } from '../../ui/runStores';
import type { OfferContext } from '../../../scene/offers/offer';
import { offerContextOf } from '../../../scene/offers/context';

export function useOfferContext(): OfferContext {
  const nodes = useRunState((state) => state.nodes);
  const run = useRunState((state) => state.run);
  const ring = useRunState((state) => state.ring);
  const cuts = useRunState((state) => state.cuts);
  return useMemo(() => offerContextOf({ nodes, ring, cuts, run }), [nodes, ring, cuts, run]);
}
