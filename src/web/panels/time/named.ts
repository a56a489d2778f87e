// The nearest mark on the track in words, for the text above the pointer and for screen readers.
import { useStore } from '../../store';
import { actionText, isGiven } from './actionText';
import type { Speech } from './actionText';
import { marksIn, xOf } from './view';
import type { View } from './view';

const NEAR_PX = 6;

export function namesAt({ words, texts }: Speech, view: View, at: number, width: number): string {
  const { strip, branches } = useStore.getState();
  const x = xOf(view, at, width);
  const names = marksIn(view, strip.marks, width)
    .filter((each) => Math.abs(each.x - x) <= NEAR_PX)
    .map(({ mark: { kind, at: when, who } }) => {
      const act = strip.actions.find((each) => each.at === when);
      if (!act) return kind === 'action' ? '' : texts.marks[kind](who);
      const text = actionText(words, act.action);
      return isGiven(branches, act) ? text : texts.you(text);
    });
  if (strip.unserved.some(([from, to]) => from <= at && at <= to)) names.push(texts.unserved);
  return [...new Set(names)].filter((name) => name !== '').join(', ');
}
