// Gives a menu the state from which its entries are computed.
import type { MenuContext } from '../../../offers/menus/entries';
import { controls, front, useStore } from '../../store';
import { useOfferContext } from './useOfferContext';

export function useMenuContext(): MenuContext {
  const context = useOfferContext();
  const run = useStore((state) => state.run);
  return {
    ...context,
    preset: run?.preset ?? null,
    processes: run?.processes ?? [],
    past: controls.pastActions(front),
  };
}
