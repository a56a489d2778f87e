// One life of a world: some servers are lost, and the time is measured until all slots are served again.
// Boundary: one run. losses.ts says what can be lost, summary.ts adds up many trials.
import { create, service } from '../../engine';
import type { Config } from '../../engine/config';
import type { Instant, Note, TimedAction } from '../../engine/record';

export interface Plan {
  readonly config: Config;
  /** Servers and sentinels that are killed at the same instant. */
  readonly lost: readonly string[];
}

export interface Outcome {
  readonly seed: number;
  /** µs from the loss until every slot was served again. Null if that did not happen within `patience`. */
  readonly outage: number | null;
  /** Acknowledged writes that are lost, or will be as things look. */
  readonly writesLost: number;
  /** The servers that took over, in that order. */
  readonly elected: readonly string[];
}

/** The world has a little past by then: clients have written, heartbeats have spread. */
export const LOST_AT = 3_000_000 as Instant;
const STEP = 100_000;
/** An election may fail a few times. Whoever has not been replaced by then never will be. */
export const patience = ({ config }: Plan): number => 60_000_000 + 6000 * timeoutOf(config);
const timeoutOf = (config: Config): number =>
  config.deployment === 'sentinel'
    ? config['down-after-milliseconds'] + config['failover-timeout']
    : config['cluster-node-timeout'];
/** After that long without a gap the service counts as back: elections that were still under way have ended by then. */
export const SETTLED = 500_000;

/** The note of a server that takes over. */
export const promotionIn = ({ deployment }: Config): Note['type'] =>
  deployment === 'cluster' ? 'promoted' : 'becameMaster';

/** The actions of a trial, so that the page can open it as a run. */
export const timelineOf = (lost: readonly string[]): readonly TimedAction[] =>
  lost.map((id) => ({ at: LOST_AT, action: { type: 'kill', id } }));

export function runTrial(plan: Plan, seed: number): Outcome {
  const elected: string[] = [];
  const promotion = promotionIn(plan.config);
  const simulation = create(plan.config, seed, {
    listener: { note: (note) => void (note.type === promotion && elected.push(note.process)) },
  });
  simulation.runUntil(LOST_AT);
  for (const { action } of timelineOf(plan.lost)) simulation.act(action);
  // What is acknowledged by now can be lost. Later requests would only cost time.
  if (plan.config.rate > 0) simulation.act({ type: 'workload', rate: 0 });
  const end = LOST_AT + patience(plan);
  let back: number | null = null;
  while (simulation.now < end) {
    simulation.runUntil((simulation.now + STEP) as Instant);
    const { missing, since } = simulation.read(service);
    if (since !== null) back = null;
    else back ??= simulation.now;
    if (back !== null && simulation.now - back >= SETTLED) {
      const { lost } = simulation.ledger();
      return { seed, outage: missing, writesLost: lost + simulation.survey().totals.writesAtRisk, elected };
    }
  }
  return { seed, outage: null, writesLost: simulation.ledger().lost, elected };
}
