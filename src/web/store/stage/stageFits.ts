// The store for the sizes that each stage would choose alone, so that two compared worlds can both use the
// smaller ring, and the larger scale of squares or tiles.
import { createStore } from 'zustand';
import type { Deployment } from '../../../scene/diagram/input.ts';
import type { RunStores } from '../index.ts';

interface StageFit {
  /** `radius` is in px. */
  readonly ring?: { readonly deployment: Deployment; readonly radius: number };
  /** `scale` is 0 without squares or tiles. */
  readonly squares?: { readonly view: string; readonly scale: number };
}

export const stageFits = createStore<ReadonlyMap<RunStores, StageFit>>()(() => new Map());

/** Records sizes that a stage would choose. Null removes them, when the stage unmounts. */
export function setStageFit(stores: RunStores, change: StageFit | null): void {
  const before = stageFits.getState().get(stores);
  const fit = change ? { ...before, ...change } : {};
  if (JSON.stringify(fit) !== JSON.stringify(before))
    stageFits.setState((all) => new Map(all).set(stores, fit), true);
}

const otherFit = (stores: RunStores): StageFit =>
  [...stageFits.getState()].find(([other]) => other !== stores)?.[1] ?? {};

/**
 * Returns the ring radius of the other compared world, in px. Returns Infinity (no limit) if there is none
 * with the same deployment, since other deployments have other pictures.
 */
export function otherRingRadius(stores: RunStores, deployment: Deployment): number {
  const { ring } = otherFit(stores);
  return ring?.deployment === deployment ? ring.radius : Infinity;
}

export function otherSquareScale(stores: RunStores, view: string): number {
  const { squares } = otherFit(stores);
  return squares?.view === view ? squares.scale : 0;
}
