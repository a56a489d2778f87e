// A random walk over the playground's own menus and settings, as a plan that other judges can replay.
import { create } from '../../src/engine';
import type { Action, Config, Instant, Simulation, TimedAction } from '../../src/engine';
import { totals } from '../../src/engine/survey/observers';
import { offers as words } from '../../src/i18n/en/offers';
import { chanceFrom } from '../../src/node/cli/swarm/faults';
import type { Chance } from '../../src/node/cli/swarm/faults';
import { menuOffers } from '../../src/story/menus/entries';
import type { MenuContext } from '../../src/story/menus/entries';
import { allOffersFor } from '../../src/story/menus/moreEntries';
import {
  settingChoices,
  maySettingLoseData,
  settingActions,
  settingsIn,
} from '../../src/story/menus/settings';
import { offerKinds } from '../../src/story/offers/kinds';
import { nodeMenuOffers } from '../../src/story/offers/nodeMenu';
import type { Offer } from '../../src/story/offers/offer';
import { offerText } from '../../src/story/offers/offerText';
import { withBroadcastSettings } from '../../src/story/offers/broadcastSettings';
import type { MenuTarget } from '../../src/story/state/targets';
import { contextOf, textOf } from './claims/offers/press';
import { oneOf } from './randomWorld';
import type { Plan } from './replay';
import { fork } from './screens';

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

interface Press extends Pick<Offer, 'actions'> {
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

function drawPress(context: MenuContext, chance: Chance, usesMore: boolean): Press | null {
  const place = usesMore && chance(2) === 0 ? 3 : chance(3);
  if (place === 0) {
    const name = oneOf(chance, settingsIn(context));
    const values = oneOf(chance, settingChoices(name, context));
    const press = { text: JSON.stringify(values), isAnnounced: maySettingLoseData(context) };
    return { ...press, actions: settingActions(name, values, context) };
  }
  const entries =
    place === 1
      ? nodeMenuOffers(oneOf(chance, context.nodes), context, null)
      : place === 3
        ? drawMoreEntries(context, chance)
        : menuOffers(oneOf(chance, targetsIn(context)), context);
  if (entries.length === 0) return null;
  const offer = oneOf(chance, entries);
  const text = offerText(offer, context, words);
  const isFault = offerKinds[offer.kind].isFault === true || offer.kind === 'freeze';
  return { text, actions: offer.actions, isAnnounced: isFault || text !== textOf(offer) };
}

/**
 * Counts how much of the present data the actions lose or put at risk. The clients stop, so there are no new
 * writes.
 */
function lossAfter(original: Simulation, actions: readonly Action[]): number {
  const { simulation } = fork({ run: { simulation: original } });
  for (const action of [...actions, { type: 'workload', rate: 0 } as const]) simulation.act(action);
  wait(simulation, 10);
  const { writesLost, keysLost, writesAtRisk } = totals(simulation.state);
  return writesLost + keysLost + writesAtRisk;
}

/**
 * Walks over the menus. With `usesMore`, half of the presses are behind "More". `unannounced` are the presses that
 * lose more data than waiting, and do not say so.
 */
export function menuWalk(
  seed: number,
  usesMore = false,
): { readonly plan: Plan; readonly unannounced: readonly string[] } {
  const config = menuWorlds[seed % menuWorlds.length] ?? {};
  const simulation = create(config, seed);
  const chance = chanceFrom(seed);
  const timeline: TimedAction[] = [];
  const unannounced: string[] = [];
  wait(simulation, 2);
  for (let count = 0; count < PRESSES; count++) {
    const past = timeline.map(({ action }) => action);
    const press = drawPress(menuContextOf(simulation, past), chance, usesMore);
    if (!press) continue;
    const actions = press.actions.flatMap((action) => withBroadcastSettings(action, past, 'mymaster'));
    const loss = press.isAnnounced ? 0 : lossAfter(simulation, actions);
    if (loss > 0 && loss > lossAfter(simulation, []))
      unannounced.push(`${press.text} at ${simulation.now / SECOND} s`);
    for (const action of actions) {
      wait(simulation, 0);
      if (simulation.act(action) === null) timeline.push({ at: simulation.now, action });
    }
    wait(simulation, oneOf(chance, [1, 2, 6]));
  }
  return { plan: { config, seed, timeline, end: simulation.now }, unannounced };
}
