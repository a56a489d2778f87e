// Which view of a run the page or a figure shows.
import type { State } from './state';
import type { StageViewName } from '../../runs/share/query';

type View = NonNullable<State['view']>;

/** The ring answers who owns a key, and only a cluster asks that. */
export const viewFor = (deployment = 'cluster'): StageViewName =>
  deployment === 'cluster' ? 'ring' : 'flow';

/** These scenarios are about where keys and servers are, or about load. Figures of the others were released with the ring, and keep it. */
const shardsInFigures: readonly string[] = [
  'hash-tags',
  'spare-replica',
  'too-busy',
  'too-big',
  'scale-out',
  'hot-key',
];
const shardsOnPage: readonly string[] = [...shardsInFigures, 'reshard', 'atomic-migration', 'zones'];

export const figureViewOf = (scenario: string | null): StageViewName =>
  shardsInFigures.includes(scenario ?? '') ? 'shards' : 'ring';

export const pageViewOf = (scenario?: string | null, deployment?: string): StageViewName =>
  shardsOnPage.includes(scenario ?? '') ? 'shards' : viewFor(deployment);

export const usualView = ({ run }: Pick<State, 'run'>): StageViewName =>
  run?.config.deployment === 'cluster' && run.config.connections > 0
    ? 'shards'
    : pageViewOf(run?.preset, run?.config.deployment);

/** Two compared clusters are drawn alike. `first` is the usual view of the page's own world. */
export const viewBeside = (first: StageViewName, own: StageViewName): StageViewName =>
  first === 'flow' || own === 'flow' ? own : first;

export const shownView = (state: Pick<State, 'run' | 'view'>): View => state.view ?? usualView(state);
