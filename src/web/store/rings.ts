// The ring that each stage would have by itself, so that two compared worlds can both take the smaller one.
import { createStore } from 'zustand';
import type { Deployment } from '../../scene/diagram/stage';
import type { RunStores } from '.';

interface Fit {
  readonly deployment: Deployment;
  /** Its radius, px. */
  readonly ring: number;
}

export const rings = createStore<ReadonlyMap<RunStores, Fit>>()(() => new Map());

/** Null: the stage has gone. */
export function setRing(stores: RunStores, fit: Fit | null): void {
  if (JSON.stringify(fit) === JSON.stringify(rings.getState().get(stores) ?? null)) return;
  const all = new Map(rings.getState());
  if (fit) all.set(stores, fit);
  else all.delete(stores);
  rings.setState(all, true);
}

/** The ring of the other world. Another deployment has another picture, and keeps its own size. */
export const ringBeside = (stores: RunStores, deployment: Deployment): number =>
  [...rings.getState()].find(([other, fit]) => other !== stores && fit.deployment === deployment)?.[1].ring ??
  Infinity;
