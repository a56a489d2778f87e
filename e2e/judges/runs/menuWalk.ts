// A random walk over the playground's own menus and settings, as a plan that other judges can replay.
import { create } from '../../../src/engine/index.ts';
import type { Action, Config, Instant, Simulation, TimedAction } from '../../../src/engine/index.ts';
import { totals } from '../../../src/engine/survey/observers.ts';
import { catalogue as words } from '../../../src/i18n/en/index.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import type { Chance } from '../../../src/node/cli/swarm/faults.ts';
import { menuOffers } from '../../../src/offers/menus/entries.ts';
import type { MenuContext } from '../../../src/offers/menus/entries.ts';
import { allOffersFor } from '../../../src/offers/menus/moreEntries.ts';
import {
  settingChoices,
  maySettingLoseData,
  settingActions,
  settingsIn,
} from '../../../src/offers/menus/settings.ts';
import { offerKinds } from '../../../src/offers/actions/kinds.ts';
import { nodeMenuOffers } from '../../../src/offers/menus/nodeMenu.ts';
import { acceptsCommands, isPossible } from '../../../src/offers/actions/offer.ts';
import type { Offer } from '../../../src/offers/actions/offer.ts';
import { offerText } from '../../../src/offers/warnings/offerText.ts';
import { withBroadcastSettings } from '../../../src/offers/actions/broadcastSettings.ts';
import type { MenuTarget } from '../../../src/story/state/targets.ts';
import { carryOut } from '../claims/offers/carryOut.ts';
import type { Pressable } from '../claims/offers/carryOut.ts';
import { contextOf, textOf } from '../claims/offers/press.ts';
import { oneOf } from './randomWorld.ts';
import type { Plan } from './replay.ts';
import { fork } from './screens.ts';

const SECOND = 1_000_000;
const PRESSES = 5;

const traffic = {
  rate: 20,
  keys: 100,
  preload: 100,
  reads: 0.5,
  parameters: { 'repl-diskless-sync-delay': '0' },
};
export const menuWorlds: readonly Partial<Config>[] = [
  { ...traffic, deployment: 'cluster', 'cluster-node-timeout': 2000, version: 'redis-8.8' },
  { ...traffic, deployment: 'sentinel', replicas: 2, 'down-after-milliseconds': 2000 },
  { ...traffic, deployment: 'replication', replicas: 2 },
  { ...traffic, deployment: 'standalone' },
];

export const wait = (simulation: Simulation, seconds: number): void =>
  simulation.runUntil((simulation.now + seconds * SECOND) as Instant);

export const menuContextOf = (simulation: Simulation, past: readonly Action[] = []): MenuContext => ({
  ...contextOf(simulation),
  preset: null,
  processes: simulation.processes,
  past,
});

export const targetsIn = ({ servers, ring }: MenuContext): MenuTarget[] => [
  { kind: 'world' },
  { kind: 'add' },
  { kind: 'client', name: 'w1' },
  { kind: 'key', name: 'score' },
  ...(servers.length === 1 ? [{ kind: 'disk', name: 'n1' } as const] : []),
  ...ring.slice(0, 1).map(({ first, last }) => ({ kind: 'slots', first, last }) as const),
  ...servers
    .flatMap(({ name: to, master: from }) => (from ? ({ kind: 'link', from, to } as const) : []))
    .slice(0, 1),
];

/** One thing that a person does on the page. */
export interface Press extends Pressable {
  readonly text: string;
  /** Whether the press is a fault, or has a warning. */
  readonly isAnnounced: boolean;
}

/** Draws one kind of entry from the list behind "More", of a node or of the world, and returns its entries. */
function drawMoreEntries(context: MenuContext, chance: Chance): readonly Offer[] {
  const all = allOffersFor(oneOf(chance, [...context.nodes, null]), context);
  const wanted = oneOf(chance, [...new Set(all.map(({ kind }) => kind))]);
  return all.filter(({ kind }) => kind === wanted);
}

export function drawPress(context: MenuContext, chance: Chance, usesMore: boolean): Press | null {
  const place = usesMore && chance(2) === 0 ? 3 : chance(3);
  if (place === 0) {
    const single = usesMore && chance(2) === 0 ? context.servers.filter(acceptsCommands) : [];
    const target = single.length > 0 ? oneOf(chance, single).name : undefined;
    const name = oneOf(chance, settingsIn(context, target));
    const values = oneOf(chance, settingChoices(name, context));
    const press = { text: JSON.stringify(values), isAnnounced: maySettingLoseData(context, values) };
    return { ...press, actions: settingActions(name, values, context, target) };
  }
  const entries =
    place === 1
      ? nodeMenuOffers(oneOf(chance, context.nodes), context, null).filter(isPossible)
      : place === 3
        ? drawMoreEntries(context, chance)
        : menuOffers(oneOf(chance, targetsIn(context)), context);
  if (entries.length === 0) return null;
  const offer = oneOf(chance, entries);
  const text = offerText(offer, context, words.offers);
  const isFault = offerKinds[offer.kind].isFault === true || offer.kind === 'freeze';
  return {
    text,
    actions: offer.actions,
    ...(offer.steps && { steps: offer.steps }),
    isAnnounced: isFault || text !== textOf(offer),
  };
}

/**
 * Counts how much of the present data the actions lose or put at risk. The clients stop, so there are no new
 * writes.
 */
function lossAfter(original: Simulation, press: Pressable): number {
  const { simulation } = fork({ run: { simulation: original } });
  const stop = () => simulation.act({ type: 'workload', rate: 0 });
  if (press.steps) stop();
  carryOut(simulation, press);
  if (!press.steps) stop();
  wait(simulation, 10);
  const { writesLost, keysLost, writesAtRisk } = totals(simulation.state);
  return writesLost + keysLost + writesAtRisk;
}

/** A press that was made at the virtual time `at` (µs). Its `actions` are those that the engine accepted. */
export type Made<P extends Press> = P & { readonly at: Instant };

export interface Walk<P extends Press> {
  readonly plan: Plan;
  readonly presses: readonly Made<P>[];
}

export interface Walker<P extends Press> {
  readonly config: Partial<Config>;
  readonly count: number;
  /** Returns the next press, or null if the drawn menu is empty. */
  draw(context: MenuContext, chance: Chance): P | null;
  /** Is called before a press, with all the actions that the page sends for it. */
  before?(simulation: Simulation, press: P): void;
  /** Lets time pass after a press. */
  pause(simulation: Simulation, chance: Chance): void;
}

/** Makes the presses that the walker draws, in a world that has run for two seconds. */
export function walk<P extends Press>(seed: number, walker: Walker<P>): Walk<P> {
  const { config } = walker;
  const simulation = create(config, seed);
  const chance = chanceFrom(seed);
  const timeline: TimedAction[] = [];
  const presses: Made<P>[] = [];
  wait(simulation, 2);
  for (let count = 0; count < walker.count; count++) {
    const past = timeline.map(({ action }) => action);
    const press = walker.draw(menuContextOf(simulation, past), chance);
    if (!press) continue;
    const sent = press.actions.flatMap((action) => withBroadcastSettings(action, past, 'mymaster'));
    walker.before?.(simulation, { ...press, actions: sent });
    const at = simulation.now;
    carryOut(simulation, { ...press, actions: sent }, (action) => {
      wait(simulation, 0);
      if (simulation.act(action) === null) timeline.push({ at: simulation.now, action });
    });
    const actions = timeline.slice(past.length).map(({ action }) => action);
    if (actions.length > 0) presses.push({ ...press, at, actions });
    walker.pause(simulation, chance);
  }
  return { plan: { config, seed, timeline, end: simulation.now }, presses };
}

export const menuWorldOf = (seed: number): Partial<Config> => menuWorlds[seed % menuWorlds.length] ?? {};

/**
 * Walks over the menus. With `usesMore`, half of the presses are behind "More", and half of the settings are for
 * one server. `unannounced` are the presses that lose more data than waiting, and do not say so.
 */
export function menuWalk(
  seed: number,
  usesMore = false,
): { readonly plan: Plan; readonly unannounced: readonly string[] } {
  const unannounced: string[] = [];
  const { plan } = walk(seed, {
    config: menuWorldOf(seed),
    count: PRESSES,
    draw: (context, chance) => drawPress(context, chance, usesMore),
    before(simulation, { text, isAnnounced, ...press }) {
      const loss = isAnnounced ? 0 : lossAfter(simulation, press);
      if (loss > 0 && loss > lossAfter(simulation, { actions: [] }))
        unannounced.push(`${text} at ${simulation.now / SECOND} s`);
    },
    pause: (simulation, chance) => wait(simulation, oneOf(chance, [1, 2, 6])),
  });
  return { plan, unannounced };
}
