// The two sides of a comparison for exports: their runs, views and names.
import type { Both } from '../../../runs/comparison/result.ts';
import type { StageViewName } from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { withOwnEngine } from '../../../worker/page/ownEngine.ts';
import { beside, front, useStore } from '../../store/index.ts';
import { queryReplay } from '../../store/connection/replay.ts';
import { usualView } from '../../store/stage/views.ts';
import { comparedBranch } from '../../store/runs/openRuns.ts';
import type { QueryableRun } from './runAsText.ts';

/** Returns a run that is replayed in the background for each query. */
export const queryableRun = (run: SharedRun): QueryableRun => ({
  run,
  query: (question) => withOwnEngine((engine) => queryReplay(run, question, engine)),
});

/** Returns the view in which the stage draws both sides. */
export function comparedView(): StageViewName {
  const state = useStore.getState();
  return (state.view === 'sequence' ? null : state.view) ?? usualView(state);
}

/** A shorter name, such as the zone "a", reveals nothing and is a part of most texts. */
const MIN_PRIVATE_LENGTH = 3;

/**
 * Returns the sides' names for an anonymized export. A name is empty if it mentions a real server, or if it is
 * that of a branch, which is free text.
 */
export function anonymizeNames([a, b]: Both<string>): Both<string> {
  const servers = [front, beside].flatMap(({ state }) => state.getState().run?.config.servers ?? []);
  const privateWords = servers
    .flatMap(({ name, ip, host, zone }) => [name, ip, host ?? '', zone ?? ''])
    .filter((word) => word.length >= MIN_PRIVATE_LENGTH);
  const isPrivate = (name: string): boolean => privateWords.some((word) => name.includes(word));
  return comparedBranch() !== null || isPrivate(a) || isPrivate(b) ? ['', ''] : [a, b];
}
