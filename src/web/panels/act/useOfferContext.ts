// The world from which a panel makes offers, with the one that it is compared with. It stays the same object until
// something changes on which offers depend.
import { useMemo } from 'react';
import { beside, controls, front, useStateOf, useStore } from '../../store';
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
    if (!comparing) return mine;
    const version = controls.clusterIn(isBeside ? front : beside)?.version;
    return { ...mine, compared: { own, other, context, ...(version && { version }) } };
  }, [mine, context, comparing, isBeside]);
}
