// The store of the designs on the board, with their Undo.
// Boundary: each change also opens their worlds as the page's paused runs, so that the URL, a reload and the
// browser's history keep them as they keep any run.
import { create } from 'zustand';
import type { RunStart } from '../../runs/scenarios/compared.ts';
import { isSameWorld, plainConfig } from '../../runs/urls/address.ts';
import { controls, useStore } from '../../web/store/index.ts';
import type { Opening, State } from '../../web/store/index.ts';
import type { Design } from '../design.ts';
import { oneServer } from '../examples.ts';
import { designOf, worldOf } from '../world.ts';

const MAX_UNDO = 200;

interface Shown {
  /** One design, or two side by side. */
  readonly designs: readonly Design[];
  /** The index of the design that the settings change. */
  readonly edited: number;
}

interface OpenDesigns extends Shown {
  readonly past: readonly Shown[];
  /** The page's runs that stand for these designs. */
  readonly opened: State['opened'];
}

export const useOpenDesigns = create<OpenDesigns>()(() => ({
  designs: [],
  edited: 0,
  past: [],
  opened: null,
}));

const openingsOf = (designs: readonly Design[]): readonly (Opening & RunStart)[] =>
  designs.flatMap((design) => {
    const world = worldOf(design);
    return world ? { ...world, timeline: [], from: 0, preset: null, design: 'board' } : [];
  });

function show(shown: Shown, past: readonly Shown[]): void {
  const [first, second] = openingsOf(shown.designs); // a design without a master has no world to keep
  if (first) controls.openWithPlayback({ playing: false, speed: 1, director: true }, first, second);
  useOpenDesigns.setState({ ...shown, past, opened: useStore.getState().opened });
}

/** Puts these designs on the board, as one step of Undo. */
export function showDesigns(designs: readonly Design[], edited = designs.length - 1): void {
  const { past, ...now } = useOpenDesigns.getState();
  const before = now.designs.length > 0 ? [{ designs: now.designs, edited: now.edited }] : [];
  show({ designs, edited }, [...past, ...before].slice(-MAX_UNDO));
}

export function changeDesign(index: number, design: Design): void {
  const { designs } = useOpenDesigns.getState();
  if (design !== designs[index]) showDesigns(designs.with(index, design), index);
}

export const chooseEdited = (edited: number): void => useOpenDesigns.setState({ edited });

export function undo(): void {
  const { past } = useOpenDesigns.getState();
  const last = past.at(-1);
  if (last) show(last, past.slice(0, -1));
}

/** Takes the designs from the page's runs, after a link, a reload or Back has opened those. */
export function followOpenedRuns(): void {
  const { opened } = useStore.getState();
  const own = useOpenDesigns.getState();
  if (opened?.world.design !== 'board' || opened === own.opened) return;
  const designs = [opened.world, opened.other ?? []].flat().map(({ config: given, seed }) => {
    const config = plainConfig(given);
    return config && !config.lab ? designOf({ config, seed }) : oneServer();
  });
  const [theirs, ours] = [openingsOf(designs), openingsOf(own.designs)];
  const isKnown = (world: RunStart, index: number): boolean =>
    ours[index]?.seed === world.seed && isSameWorld(world, ours[index]);
  if (theirs.length === ours.length && theirs.every(isKnown)) useOpenDesigns.setState({ opened });
  else showDesigns(designs);
}
