// A suggested repair must not destroy the last copy of acknowledged writes if another act, done first, keeps them.
// safety.ts judges the suggestions that have no warning. A suggested promotion must choose a replica that has the most writes.
// Boundary: only presses offers in forks of the run, and counts the writes that the ledger reports as lost.
import type { Instant, Simulation } from '../../../../src/engine/index.ts';
import { serversOf } from '../../../../src/engine/checkers/world.ts';
import { wholeLedger } from '../../../../src/engine/survey/ledger.ts';
import { isOfferSafe } from '../../../../src/offers/warnings/safety.ts';
import { isInOfferGroup } from '../../../../src/offers/actions/offer.ts';
import type { Offer, OfferContext } from '../../../../src/offers/actions/offer.ts';
import { fork } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import { carryOut } from './carryOut.ts';
import { allOffers, contextOf, textOf } from './press.ts';
import { whyUnsafe } from './safety.ts';

/** The time between two presses, and the time in which a replica is overwritten, even on a sentinel's order; µs. */
const READING = 3_000_000;
const CONSEQUENCES = 15_000_000;

const wait = (simulation: Simulation, us: number): void =>
  simulation.runUntil((simulation.now + us) as Instant);

const isOffered = (wanted: Offer, simulation: Simulation): boolean =>
  allOffers(contextOf(simulation)).some((offer) => textOf(offer) === textOf(wanted));

interface Loss {
  readonly lost: number;
  /** Writes that only replicas still have. A frozen or slow replica loses them later, when it copies its master. */
  readonly postponed: number;
}

/** What becomes of the writes that are acknowledged now. Null if the offers cannot be judged. */
function lossAfter(screen: Screen, ...offers: readonly Offer[]): Loss | null {
  const { simulation, notes } = fork(screen);
  const { acknowledged, firstRow } = simulation.ledger();
  const rows = () =>
    simulation
      .ledgerRows({ from: firstRow, count: acknowledged })
      .filter(({ number }) => (number ?? 0) <= acknowledged);
  const lost = (): number => rows().filter(({ lostAt }) => lostAt !== null).length;
  const before = lost();
  for (const [index, offer] of offers.entries()) {
    if (index > 0 && !isOffered(offer, simulation)) return null;
    carryOut(simulation, offer);
    wait(simulation, READING);
  }
  wait(simulation, CONSEQUENCES - READING * Math.min(offers.length, 1));
  // Sentinels take back a role that a person has given, some only after failover-timeout.
  const { deployment, 'failover-timeout': timeout } = simulation.config;
  if (offers.length > 1 && deployment === 'sentinel' && lost() === before)
    wait(simulation, 1000 * timeout + CONSEQUENCES);
  // A SHUTDOWN that was waiting is the person's own act.
  if (notes.some(({ type }) => type === 'exited')) return null;
  const replicas = new Set(
    serversOf(simulation.state).flatMap(({ name, server }) => (server.master ? name : [])),
  );
  const postponed = rows().filter(({ on }) => on.length > 0 && on.every((name) => replicas.has(name)));
  return { lost: lost() - before, postponed: postponed.length };
}

/**
 * Who gets which role after a restart is a race, so a restart is no way to keep them. Nor is following a master behind a cut: that
 * keeps them only if sentinels happen to fail back before the cut heals.
 */
const mayKeep = (offer: Offer, { isApart }: OfferContext): boolean =>
  (isInOfferGroup('role', offer) && !(offer.kind === 'follow' && isApart(offer.who, offer.whom))) ||
  ['thaw', 'heal', 'healLink', 'healAll'].includes(offer.kind);

/** In another shard the same button is another act: it would make the node the master of other slots. */
const changesShard = (first: Offer, offer: Offer, { deployment }: OfferContext): boolean =>
  deployment === 'cluster' && first.kind === 'follow' && first.who === offer.who;

/** A replica that cannot be reached loses its writes only later, when it is told to follow. */
function whyWrongHeir({ run: { simulation } }: Screen, { kind, who }: Offer): string | null {
  if (kind !== 'promote' || simulation.config.deployment !== 'replication') return null;
  const context = contextOf(simulation);
  if (context.servers.some(({ role, process }) => role === 'master' && process === 'up')) return null;
  const rows = wholeLedger(simulation.state);
  const isAhead = (one: string, other: string): boolean =>
    rows.some(({ on }) => on.includes(one) && !on.includes(other));
  const better = allOffers(context).find(
    (other) =>
      other.kind === kind &&
      !context.isolated.has(other.who) &&
      isAhead(other.who, who) &&
      !isAhead(who, other.who),
  );
  return better ? `${better.who} has writes that it lacks` : null;
}

/** A warning does not excuse a first suggestion whose loss another act would prevent. */
function whyAvoidable(screen: Screen, offer: Offer): string | null {
  const { lost, postponed } = lossAfter(screen, offer) ?? { lost: 0, postponed: 0 };
  if (lost <= 0 || lost <= (lossAfter(screen)?.lost ?? 0)) return null;
  const isKept = (loss: Loss | null): boolean => loss?.lost === 0 && loss.postponed <= postponed;
  const context = contextOf(screen.run.simulation);
  const better = allOffers(context).find(
    (other) =>
      mayKeep(other, context) &&
      !changesShard(other, offer, context) &&
      textOf(other) !== textOf(offer) &&
      isKept(lossAfter(screen, other, offer)),
  );
  return better ? `it destroys ${lost} acknowledged writes, and none after "${textOf(better)}"` : null;
}

/** Why the offer should not be suggested, or null. A suggested kill is a fault on purpose. */
export function whyDestructive(screen: Screen, offer: Offer, isFirst = true): string | null {
  if (offer.kind === 'kill') return null;
  const context = contextOf(screen.run.simulation);
  if (isOfferSafe(offer, context)) return whyWrongHeir(screen, offer) ?? whyUnsafe(screen, offer);
  return isFirst ? (whyWrongHeir(screen, offer) ?? whyAvoidable(screen, offer)) : null;
}
