// Describes the events near an instant on the track, for its tooltip and for screen readers.
import { chosenRun } from '../../store/chosenRun';
import { marksNow } from '../../store/marks';
import { useStepScene } from '../../store/stepScene';
import { actionText, isGiven } from './actionText';
import type { Speech } from './actionText';
import { markNear } from './nearMarks';
import { marksIn, xOf } from './view';
import type { View } from './view';

const NEAR_PX = 6;

export function namesAt({ words, texts }: Speech, view: View, at: number, width: number): string {
  const { strip, branches } = chosenRun().state.getState();
  const x = xOf(view, at, width);
  const names = marksIn(view, useStepScene.getState().isStoryHidden ? [] : strip.marks, width)
    .filter((each) => Math.abs(each.x - x) <= NEAR_PX)
    .flatMap(({ mark: { says, at: when, who } }) => {
      const acts = strip.actions.filter((each) => each.at === when);
      if (acts.length === 0) return says ? texts.marks[says](who) : '';
      return acts.map((act) => {
        const text = actionText(words, act.action);
        return isGiven(branches, act) ? text : texts.you(text);
      });
    });
  const marked = markNear(marksNow(), view, at, width);
  if (marked) names.unshift(marked.headline ?? marked.name);
  if (strip.unserved.some(([from, to]) => from <= at && at <= to)) names.push(texts.unserved);
  return [...new Set(names)].filter((name) => name !== '').join(', ');
}
