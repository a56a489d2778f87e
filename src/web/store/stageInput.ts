// The input of the stage, from the latest frame and the store. Boundary: no DOM; the panel knows language and media queries.
import type { StageInput } from '../../scene/diagram/stage';
import { viewSwitchBox } from '../firstScreen/viewSwitchBox';
import type { Latest, State } from './state';

type Viewing = Pick<StageInput, 'texts' | 'generation'> & { readonly reducedMotion: boolean };

export function stageInputOf(
  state: State,
  latest: Latest,
  { texts, generation, reducedMotion }: Viewing,
): StageInput {
  const { run, cuts, nodes, ring, selection, highlight, settings, belief, disputed, verdict } = state;
  return {
    ...latest,
    generation,
    isLive: state.isLive,
    deployment: run?.config.deployment ?? 'cluster',
    cuts,
    nodes,
    ring,
    selection,
    texts,
    highlight: highlight?.processes ?? [],
    disputed,
    draftKeys: state.draftKeys,
    viewSwitch: viewSwitchBox,
    // No process sees the data of the others, and that of a pasted deployment is not known.
    data: belief || verdict ? null : latest.data,
    requests: belief || verdict ? undefined : latest.requests,
    clientDetails: belief || verdict ? undefined : latest.clientDetails,
    settings: { heartbeats: settings.heartbeats, theme: settings.theme, reducedMotion },
    ...belief?.(latest),
  };
}
