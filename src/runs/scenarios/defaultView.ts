// Which view shows a run when none is named. Pure.
import type { Config, TimedAction } from '../../engine/index.ts';
import { makesCluster } from '../timeline/growth.ts';
import { followedKeys } from '../urls/followedKeys.ts';
import type { StageViewName } from '../urls/query.ts';
import { FORMER_VIEWS_UNTIL } from '../share/rules.ts';
import { scenarioNamed } from './index.ts';

export interface ViewTopic {
  readonly config?: Partial<Pick<Config, 'deployment' | 'connections' | 'atStart'>> | undefined;
  readonly scenario?: string | null | undefined;
  /** The actions that an author has written. A person's own actions never change the view. */
  readonly timeline?: readonly TimedAction[] | undefined;
  readonly follow?: string | null | undefined;
  /** The engine's rules number (`RULES`) that is stored in the link or file from which the run was opened. */
  readonly storedRules?: number | undefined;
}

/**
 * Returns the view for a run that names none. With `rule` set to `best`, it is the view that suits the topic.
 * With `released`, it is the one that published figures have had, and must keep.
 */
export function defaultView(
  {
    config: { deployment = 'cluster', connections = 0, atStart } = {},
    scenario,
    timeline = [],
    follow = null,
    storedRules = Infinity,
  }: ViewTopic,
  rule: 'best' | 'released' = 'best',
): StageViewName {
  const hasSlots = deployment === 'cluster';
  if (hasSlots && followedKeys(follow, timeline).length > 1) return 'shards';
  if ((hasSlots && atStart?.deployment) || timeline.some(({ action }) => makesCluster(action)))
    return 'shards';
  const row = scenarioNamed(scenario);
  if (rule === 'released') return row?.figureView ?? 'ring';
  if (hasSlots && connections > 0) return 'shards';
  if (row?.formerView && storedRules <= FORMER_VIEWS_UNTIL) return row.formerView;
  const isPartition = timeline.some(
    ({ action }) =>
      action.type === 'cut' && (action.from.length + action.to.length > 2 || action.to.includes('*')),
  );
  return row?.view ?? (hasSlots && !isPartition ? 'ring' : 'flow');
}
