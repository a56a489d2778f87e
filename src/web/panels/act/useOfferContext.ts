// Gives a panel the state from which offers are computed, including that of a compared run. The object is
// memoized until something changes on which offers depend.
import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { workloadSettingsOf } from '../../../story/state/facts.ts';
import { beside, controls, front, useLiveOf, useStateOf } from '../../store/index.ts';
import type { RunStores } from '../../store/index.ts';
import { useSwitching } from '../../store/actions/switching.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { useRunStores } from '../../ui/run/runStores.tsx';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { offerContextOf } from '../../../offers/actions/context.ts';

function useContextOf(stores: RunStores): OfferContext {
  const nodes = useStateOf(stores, (state) => state.nodes);
  const run = useStateOf(stores, (state) => state.run);
  const ring = useStateOf(stores, (state) => state.ring);
  const cuts = useStateOf(stores, (state) => state.cuts);
  const traffic = useLiveOf(
    stores,
    useShallow(({ clients }) => workloadSettingsOf(clients)),
  );
  const isSwitching = useSwitching((state) => state.isUnderWay);
  return useMemo(
    () => ({ ...offerContextOf({ nodes, ring, cuts, run, ...traffic }), isSwitching }),
    [nodes, ring, cuts, run, traffic, isSwitching],
  );
}

export function useOfferContext(): OfferContext {
  const stores = useRunStores();
  const isBeside = stores === beside;
  const comparing = useIsComparing();
  const ownContext = useContextOf(stores);
  const context = useContextOf(isBeside ? front : beside);
  return useMemo(() => {
    const [own, other] = isBeside ? (['B', 'A'] as const) : (['A', 'B'] as const);
    if (!comparing) return ownContext;
    const version = controls.clusterIn(isBeside ? front : beside)?.version;
    return { ...ownContext, compared: { own, other, context, ...(version && { version }) } };
  }, [ownContext, context, comparing, isBeside]);
}
