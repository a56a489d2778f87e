// The types and helpers that the forecasts of all deployments share. Pure.
import { isTrafficName } from '../../engine/names';
import type { UpcomingStep, BlockedStep } from '../../i18n/chapters';
import type { NodeView, RunInfo, RunView, ServerView } from '../state/run';

/**
 * The steps that are still to come in the story (`ahead`), and the obstacle that rules out a failover
 * (`never`).
 */
export interface StepForecast {
  readonly ahead: readonly UpcomingStep[];
  /** The server that the steps are about: the one to replace, and later its successor. */
  readonly about: string | null;
  readonly never: BlockedStep | null;
  /** Whether the next step has to wait for a new attempt, which can take minutes. */
  readonly isDelayed: boolean;
}

export interface ForecastInput extends Pick<RunView, 'nodes' | 'outlook' | 'ring' | 'cuts' | 'notes'> {
  readonly run: Pick<RunInfo, 'config' | 'preset'>;
}

export const EMPTY_FORECAST: StepForecast = { ahead: [], about: null, never: null, isDelayed: false };

/** Builds a forecast about a server from its steps, leaving out those that are `false`. */
export const forecastOfSteps = (
  about: string,
  ...steps: readonly (UpcomingStep | false)[]
): StepForecast => ({
  ...EMPTY_FORECAST,
  about,
  ahead: steps.filter((step) => step !== false),
});

export const serversOf = (nodes: readonly NodeView[]): ServerView[] =>
  nodes.filter((node) => node.role !== 'sentinel');

/**
 * Returns the processes that a cut separates from a client, in either direction. `isClient` says which
 * clients count.
 */
export const namesCutFromClients = ({ cuts }: ForecastInput, isClient = isTrafficName): string[] =>
  cuts.flatMap(({ from, to }) => [...(from.some(isClient) ? to : []), ...(to.some(isClient) ? from : [])]);
