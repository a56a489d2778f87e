// Presses offers in a fork of the run: one, to see that it does what it says; or each next act, until service is back.
import { overLiveConnection, refusalText } from '../../../../src/engine/index.ts';
import type { Instant, Refusal, Simulation } from '../../../../src/engine/index.ts';
import { catalogue as words } from '../../../../src/i18n/en/index.ts';
import { offerContextOf } from '../../../../src/offers/actions/context.ts';
import { rankOffers } from '../../../../src/offers/suggestions/ranking.ts';
import type { Offer, OfferContext } from '../../../../src/offers/actions/offer.ts';
import { offersForNode, offersForWorld } from '../../../../src/offers/available/offers.ts';
import { workloadSettingsOf } from '../../../../src/story/state/facts.ts';
import { fork } from '../../runs/screens.ts';
import type { Screen } from '../../runs/screens.ts';
import { truthOf } from '../labels/truth.ts';
import { carryOut } from './carryOut.ts';
import { menuOutcomes } from './menuOutcomes.ts';
import { outcomes } from './outcomes.ts';

const SECOND = 1_000_000;
const promised = { ...outcomes, ...menuOutcomes };

export const textOf = (offer: Offer): string => words.offers.names[offer.kind](offer);

export function contextOf(simulation: Simulation): OfferContext {
  const { nodes, sentinels, ring, cuts, clients } = simulation.survey();
  return offerContextOf({
    nodes: [...nodes, ...sentinels],
    ring,
    cuts,
    run: simulation,
    ...workloadSettingsOf(clients),
  });
}

export const allOffers = (context: OfferContext): readonly Offer[] => [
  ...offersForWorld(context),
  ...context.nodes.flatMap((node) => offersForNode(node, context)),
];

const wait = (simulation: Simulation, us: number): void =>
  simulation.runUntil((simulation.now + us) as Instant);

/** Why the offer does not do what it says, or null. */
export function press(screen: Parameters<typeof fork>[0], offer: Offer, toTheEnd = false): string | null {
  const { simulation, notes } = fork(screen);
  const before = truthOf(screen.run.simulation);
  function holds(within: number): boolean {
    const end = simulation.now + within;
    for (let step = 500; simulation.now < end; step = Math.min(2 * step, SECOND / 10)) {
      if (promised[offer.kind](offer, { ...truthOf(simulation), before, simulation, notes, toTheEnd }))
        return true;
      wait(simulation, step);
    }
    return false;
  }
  const refusals: Refusal[] = [];
  carryOut(simulation, offer, (action) =>
    refusals.push(
      simulation.act(action.type === 'command' ? overLiveConnection(simulation.state, action) : action),
    ),
  );
  const refusal = refusals.find(Boolean);
  if (refusal) return `the engine refuses it: ${refusalText(refusal)}`;
  if (simulation.config.deployment === 'sentinel' && !offer.steps && offer.actions[0]?.type === 'command') {
    // A sentinel that gives a server a new role closes its connections. A command that is lost with one is sent again.
    if (holds(20 * simulation.config.latency + SECOND / 100)) return null;
    const isLost = notes.filter(({ type }) => type === 'reply').length < offer.actions.length;
    if (isLost) for (const action of offer.actions) simulation.act(action);
  }
  if (holds((toTheEnd ? 120 : 12) * SECOND)) return null;
  const errors = notes.flatMap((note) =>
    note.type === 'reply' && note.reply.type === 'error' ? note.reply.text : [],
  );
  return ['nothing comes of it', ...errors].join('; ');
}

/** A person reads for so long between two presses, and gives up after so many looks. */
const READING = 3 * SECOND;
const LOOKS = 25;
/** No act shortens a load, so a person waits for it this long. */
const MAX_LOAD_US = 120 * SECOND;

/** Presses the first next act while writes fail. Returns what was pressed, and why they still fail, if they do. */
export function followNextActs(screen: Screen, preset: string | null = null) {
  const { simulation } = fork(screen);
  const pressed: string[] = [];
  for (let look = 0; look < LOOKS; look++) {
    const [offer] = rankOffers(contextOf(simulation), preset);
    if (offer) carryOut(simulation, offer);
    if (offer) pressed.push(textOf(offer));
    wait(simulation, READING);
    if (simulation.service().blocker === null) break;
  }
  const end = simulation.now + MAX_LOAD_US;
  while (simulation.service().blocker?.cause === 'loading' && simulation.now < end) wait(simulation, READING);
  return { pressed, blocker: simulation.service().blocker };
}
