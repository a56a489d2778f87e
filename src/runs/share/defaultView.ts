// Which view shows a run when none is named. Pure.
import type { Config, TimedAction } from '../../engine';
import { makesCluster } from '../timeline/growth';
import { followedKeys } from './followedKeys';
import type { StageViewName } from './query';

export interface ViewTopic {
  readonly config?: Partial<Pick<Config, 'deployment' | 'connections' | 'atStart'>> | undefined;
  readonly scenario?: string | null | undefined;
  /** What an author has written. A person's own actions never change the view. */
  readonly timeline?: readonly TimedAction[] | undefined;
  readonly follow?: string | null | undefined;
}

type ScenarioViews = ReadonlyMap<unknown, StageViewName>;

const showing = (view: StageViewName, ...scenarios: string[]) =>
  scenarios.map((name) => [name, view] as const);

const inFigures: ScenarioViews = new Map(
  showing('shards', 'hash-tags', 'spare-replica', 'too-busy', 'too-big', 'scale-out', 'hot-key', 'grow'),
);
const onPage: ScenarioViews = new Map([
  ...inFigures,
  ...showing('shards', 'reshard', 'atomic-migration', 'zones'),
  ...showing('flow', 'partition'),
]);

/** `best` suits the topic. A figure that names no view gets the one that it was `released` with. */
export function defaultView(
  {
    config: { deployment = 'cluster', connections = 0, atStart } = {},
    scenario,
    timeline = [],
    follow = null,
  }: ViewTopic,
  rule: 'best' | 'released' = 'best',
): StageViewName {
  const hasSlots = deployment === 'cluster';
  if (hasSlots && followedKeys(follow, timeline).length > 1) return 'shards';
  if ((hasSlots && atStart?.deployment) || timeline.some(({ action }) => makesCluster(action)))
    return 'shards';
  if (rule === 'released') return inFigures.get(scenario) ?? 'ring';
  if (hasSlots && connections > 0) return 'shards';
  const isPartition = timeline.some(
    ({ action }) =>
      action.type === 'cut' && (action.from.length + action.to.length > 2 || action.to.includes('*')),
  );
  return onPage.get(scenario) ?? (hasSlots && !isPartition ? 'ring' : 'flow');
}
