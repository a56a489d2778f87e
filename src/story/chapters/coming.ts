// What the steps to come are made of, in every deployment. Pure.
import { isTrafficName } from '../../engine/names';
import type { Ahead, Never } from '../../i18n/chapters';
import type { NodeView, RunInfo, RunView, ServerView } from '../state/run';

export interface Coming {
  readonly ahead: readonly Ahead[];
  /** The server that the steps are about: the one to replace, and after that its successor. */
  readonly about: string | null;
  readonly never: Never | null;
  /** The next step has to wait for a new attempt, which can take minutes. */
  readonly isDelayed: boolean;
}

export interface Now extends Pick<RunView, 'nodes' | 'outlook' | 'ring' | 'cuts' | 'notes'> {
  readonly run: Pick<RunInfo, 'config' | 'preset'>;
}

export const nothing: Coming = { ahead: [], about: null, never: null, isDelayed: false };

export const stepsFor = (about: string, ...steps: readonly (Ahead | false)[]): Coming => ({
  ...nothing,
  about,
  ahead: steps.filter((step) => step !== false),
});

export const serversOf = (nodes: readonly NodeView[]): ServerView[] =>
  nodes.filter((node) => node.role !== 'sentinel');

/** The processes that a cut keeps from such a client, in either direction. */
export const cutFromClients = ({ cuts }: Now, isClient = isTrafficName): string[] =>
  cuts.flatMap(({ from, to }) => [...(from.some(isClient) ? to : []), ...(to.some(isClient) ? from : [])]);
