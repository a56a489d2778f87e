// The world from which a panel makes offers, with the one that it is compared with. It stays the same object until
// something changes on which offers depend.
import { useMemo } from 'react';
import { beside, front, useStateOf, useStore } from '../../store';
import type { RunStores } from '../../store';
import { useRunStores } from '../../ui/runStores';
import type { OfferContext } from '../../../scene/offers/offer';
import { offerContextOf } from '../../../scene/offers/context';

function useContextOf(stores: RunStores): OfferContext {
  const nodes = useStateOf(stores, (state) => state.nodes);
  const run = useStateOf(stores, (state) => state.run);
  const ring = useStateOf(stores, (state) => state.ring);
  const cuts = useStateOf(stores, (state) => state.cuts);
  return useMemo(() => offerContextOf({ nodes, ring, cuts, run }), [nodes, ring, cuts, run]);
}

export function useOfferContext(): OfferContext {
  const stores = useRunStores();
  const isBeside = stores === beside;
  const comparing = useStore((state) => state.comparing);
  const mine = useContextOf(stores);
  const context = useContextOf(isBeside ? front : beside);
  return useMemo(() => {
    const [own, other] = isBeside ? (['B', 'A'] as const) : (['A', 'B'] as const);
    return comparing ? { ...mine, compared: { own, other, context } } : mine;
  }, [mine, context, comparing, isBeside]);
}
