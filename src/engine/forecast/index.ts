// Says for each master in trouble who will take over, when, and whether writes will be lost.
// Boundary: reads only. It holds for a run in which no person does anything more.
import type { RunState } from '../kernel/state.ts';
import type { ServerView, Survey } from '../survey/view.ts';
import { predictCluster } from './cluster.ts';
import { optionalOutlook } from './optionalOutlook.ts';
import type { Forecast, Prediction } from './types.ts';

function forecastOf(master: ServerView, prediction: Prediction, { nodes }: Survey): Forecast {
  const { succeeds, steps, ...rest } = prediction;
  const others = nodes.filter((node) => node !== master && node.shard === master.shard);
  const heirs = others.filter(({ name }) => rest.heirs.includes(name));
  const endOf = ({ countdown }: ServerView): number =>
    countdown?.kind === 'link' ? 0 : (countdown?.until ?? 0);
  return {
    ...rest,
    outcome: succeeds ? 'takeover' : rest.obstacle ? 'none' : 'unsure',
    steps: steps.filter((step) => step !== false),
    notBefore: succeeds && heirs.length > 0 ? Math.max(endOf(master), Math.min(...heirs.map(endOf))) : 0,
    keepsWrites:
      master.process !== 'up' &&
      others.every(({ role, process }) => role === 'replica' || process !== 'up') &&
      heirs.every(({ relations }) => relations.lacksWritesOf.length === 0),
  };
}

/** Returns the survey with the forecasts. `isTampered` says whether a message may have been delayed by hand. */
export function withForecasts(run: RunState, survey: Survey, isTampered: boolean): Survey {
  const { nodes, sentinels, outlook } = survey;
  const watched = nodes.find(({ sentinelOutlook }) => sentinelOutlook);
  if (!watched && outlook.length === 0) return survey;
  const predict = watched ? null : predictCluster(run, survey);
  const isUnsettled = [...nodes, ...sentinels].some(
    ({ relations }) => relations.isUnsettled || relations.scripted,
  );
  const views = nodes.map((view) => {
    const found = predict ? predict(view) : optionalOutlook.get().predictSentinels(view, survey, isTampered);
    if (!found) return view;
    const prediction = isUnsettled ? { ...found, succeeds: false, steps: [], obstacle: null } : found;
    return { ...view, forecast: forecastOf(view, prediction, survey) };
  });
  return { ...survey, nodes: views };
}
