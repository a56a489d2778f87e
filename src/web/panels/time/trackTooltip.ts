// Describes the events near an instant on the track, for its tooltip and for screen readers.
import { chosenRun } from '../../store/runs/openRuns.ts';
import { currentMarks } from '../../store/playback/marks.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { actionText, isScriptedAction } from './actionText.ts';
import type { TimeCatalogues } from './actionText.ts';
import { findMarkNear } from './snapToMarks.ts';
import { visibleMarks, instantToX } from './viewport.ts';
import type { TrackViewport } from './viewport.ts';

const NEAR_PX = 6;

export function describeInstant(
  { words, texts }: TimeCatalogues,
  view: TrackViewport,
  at: number,
  width: number,
): string {
  const { strip, branches } = chosenRun().state.getState();
  const x = instantToX(view, at, width);
  const names = visibleMarks(view, useLessonStepDisplay.getState().isStoryHidden ? [] : strip.marks, width)
    .filter((each) => Math.abs(each.x - x) <= NEAR_PX)
    .flatMap(({ mark: { says, at: when, who } }) => {
      const acts = strip.actions.filter((each) => each.at === when);
      if (acts.length === 0) return says ? texts.marks[says](who) : '';
      return acts.map((act) => {
        const text = actionText(words, act.action);
        return isScriptedAction(branches, act) ? text : texts.you(text);
      });
    });
  const marked = findMarkNear(currentMarks(), view, at, width);
  if (marked) names.unshift(marked.headline ?? marked.name);
  if (strip.unserved.some(([from, to]) => from <= at && at <= to)) names.push(texts.unserved);
  return [...new Set(names)].filter((name) => name !== '').join(', ');
}
