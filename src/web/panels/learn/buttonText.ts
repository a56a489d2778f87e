// The name of a task's button. A cut has the words of the page's own offers, where they fit. Pure.
import type { Action } from '../../../engine/record';
import type { Catalogue } from '../../../i18n';
import { actionText } from '../time/actionText';

export function buttonText(words: Catalogue, action: Action, nodes: readonly { name: string }[]): string {
  if (action.type !== 'heal' && (action.type !== 'cut' || action.oneWay)) return actionText(words, action);
  const { from: [who = '*', ...more] = [], to = [] } = action;
  const [whom = '*'] = to;
  if (who === '*' || whom === '*' || more.length > 0) return actionText(words, action);
  if (to.length === 1)
    return action.type === 'cut'
      ? words.learn.cutLink(who, whom)
      : words.offers.names.healLink({ who, whom, amount: 0 });
  const isFromAll = nodes.every(({ name }) => name === who || to.includes(name));
  return actionText(words, isFromAll ? { ...action, to: ['*'] } : action);
}
