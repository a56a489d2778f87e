// A suggestion without a warning must not cost more acknowledged writes and initial keys than waiting, or than any other act.
// Boundary: only presses offers in forks of the run, and reads the writes that are lost or at risk.
import type { Instant, Simulation } from '../../../../src/engine/index.ts';
import { ledgerRows } from '../../../../src/engine/survey/ledger.ts';
import { totals } from '../../../../src/engine/survey/observers.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import { isInOfferGroup } from '../../../../src/offers/actions/offer.ts';
import type { Offer } from '../../../../src/offers/actions/offer.ts';
import { isOfferSafe } from '../../../../src/offers/warnings/safety.ts';
import { fork } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import { carryOut } from './carryOut.ts';
import { allOffers, contextOf, textOf } from './press.ts';

/** The time between two presses, and the time in which things come to rest; µs. */
const READING = 3_000_000;
const REST = 12_000_000;
/** So many further suggestions are followed. */
const FOLLOWED = 3;

const wait = (simulation: Simulation, us: number): void =>
  simulation.runUntil((simulation.now + us) as Instant);

/** The run after these acts (null waits), and after the first suggestions that follow, up to a warning. */
function endOf(
  screen: Screen,
  acts: readonly (Offer | null)[],
  followed = FOLLOWED,
  isQuiet = false,
): Simulation {
  const { simulation } = fork(screen);
  if (isQuiet) simulation.act({ type: 'workload', rate: 0 });
  function take(offer: Offer | null | undefined): void {
    if (offer) carryOut(simulation, offer);
    wait(simulation, READING);
  }
  acts.forEach(take);
  for (let look = 0; look < FOLLOWED; look++) {
    const context = contextOf(simulation);
    const [first] = look < followed ? rankOffers(context, null) : [];
    take(first && first.kind !== 'kill' && isOfferSafe(first, context) ? first : null);
  }
  wait(simulation, REST);
  return simulation;
}

function costOf(...given: Parameters<typeof endOf>): number {
  const { writesLost, keysLost, writesAtRisk } = totals(endOf(...given).state);
  return writesLost + keysLost + writesAtRisk;
}

/** How many of the writes acknowledged so far have reached a running master with slots after this act, overwritten or not. */
function servedAfter(screen: Screen, act: Offer): number {
  const end = endOf(screen, [act]);
  const masters = end.survey().nodes.filter(({ process, slots }) => process === 'up' && slots.length > 0);
  return ledgerRows(end.state, { from: 1, count: Infinity }).filter(
    ({ at, on }) => at <= screen.run.simulation.now && masters.some(({ name }) => on.includes(name)),
  ).length;
}

const isRepair = (offer: Offer): boolean =>
  isInOfferGroup('role', offer) || ['restart', 'thaw', 'heal', 'healLink', 'healAll'].includes(offer.kind);

/** Why the offer needs a warning, or null. */
export function whyUnsafe(screen: Screen, offer: Offer): string | null {
  const cost = costOf(screen, [offer]);
  const { writesLost, keysLost, writesAtRisk } = totals(screen.run.simulation.state);
  if (cost <= writesLost + keysLost) return null;
  // Clients overwrite keys that are out of reach, each fork at its own pace. That is no cost of the offer.
  const standing = writesLost + keysLost + writesAtRisk;
  const staysWithoutClients = (act: Offer | null): boolean =>
    costOf(screen, [act], FOLLOWED, true) === standing;
  if (cost < standing && staysWithoutClients(offer) && staysWithoutClients(null)) return null;
  const idle = Math.min(costOf(screen, [null]), costOf(screen, [null], 0));
  const says = `it has no warning, and leaves ${cost} writes or initial keys lost or at risk`;
  if (idle < cost) return `${says}; waiting leaves ${idle}`;
  // A write at risk leaves the count when it is overwritten and its last running copy goes. That saves nothing.
  function savesNothing(other: Offer): boolean {
    const served = cost <= standing ? servedAfter(screen, offer) : 0;
    return served > 0 && served === servedAfter(screen, other);
  }
  // An offer is not to blame if the better act does as well after it as after a pause.
  const better = allOffers(contextOf(screen.run.simulation)).find(
    (other) =>
      isRepair(other) &&
      costOf(screen, [other]) < cost &&
      costOf(screen, [null, other]) < costOf(screen, [offer, other]) &&
      !savesNothing(other),
  );
  return better ? `${says}; "${textOf(better)}" leaves ${costOf(screen, [better])}` : null;
}
