// The labels of a task's buttons, a puzzle's moves and the steps of a solution. A cut is worded like the
// page's own offers where they fit. Pure.
import type { Action } from '../../../engine/record.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import type { Part, Puzzle } from '../../lesson.ts';
import { actionsOf } from '../../play/solution.ts';
import type { Move, TaskButton } from '../../play/solution.ts';
import { actionText } from '../../../web/panels/time/actionText.ts';

function actionLabel(words: Catalogue, action: Action, nodes: readonly { name: string }[]): string {
  if (action.type !== 'heal' && (action.type !== 'cut' || action.oneWay)) return actionText(words, action);
  const { from: [who = '*', ...more] = [], to = [] } = action;
  const [whom = '*'] = to;
  if (who === '*' || whom === '*' || more.length > 0) return actionText(words, action);
  if (to.length === 1)
    return action.type === 'cut'
      ? learnTextsOf(words).cutLink(who, whom)
      : words.offers.names.healLink({ who, whom, amount: 0 });
  const isFromAll = nodes.length > 0 && nodes.every(({ name }) => name === who || to.includes(name));
  return actionText(words, isFromAll ? { ...action, to: ['*'] } : action);
}

/** Returns a task button's label: the author's, or else a description of its actions. */
export const taskButtonLabel = (
  words: Catalogue,
  { label, actions }: TaskButton,
  nodes: readonly { name: string }[],
): string => label ?? actions.map((action) => actionLabel(words, action, nodes)).join(' + ');

export const puzzleLabels = (words: Catalogue, part: Part, { moves }: Puzzle): readonly string[] =>
  moves.map((move) => taskButtonLabel(words, { label: move.label, actions: actionsOf(part, move) }, []));

/** Describes one step of a task's solution: wait, press a button, move the slider, or type. */
export function solutionMoveText(words: Catalogue, move: Move, nodes: readonly { name: string }[]): string {
  const learn = learnTextsOf(words);
  if (move.type === 'await') return learn.awaitFailover;
  if (move.type === 'wait') return learn.waitSeconds(move.seconds);
  if (move.type === 'press') return learn.press(taskButtonLabel(words, move, nodes));
  if (move.type === 'slide') return learn.slide(move.rate);
  return move.lines.at(-1)?.startsWith('sleep ') ? learn.typeAndWait : learn.type;
}
