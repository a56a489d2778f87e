// The arrow that stays after a failover, from the leading sentinel to the server that it has promoted. Pure.
import { createCutTest } from '../../story/state/cuts.ts';
import { arrowMessagesIn } from './arrowMessages.ts';
import type { ArrowMessage } from './arrowMessages.ts';
import type { StageInput } from './input.ts';

/** Returns that arrow. It gives way to the next failover and its messages, and goes when its server is no running master. */
export function promotionArrowsIn(input: StageInput): ArrowMessage[] {
  const { leader: from = '', server: to = '' } = input.data?.promotion ?? {};
  const isMaster = input.nodes.some(
    ({ name, role, process }) => name === to && role === 'master' && process === 'up',
  );
  const isFailingOver = input.nodes.some(
    (node) => node.role === 'sentinel' && node.follows === to && node.failover?.promoted === null,
  );
  const isShown =
    isMaster &&
    !isFailingOver &&
    !createCutTest(input.cuts)(from, to) &&
    arrowMessagesIn(input, []).length === 0;
  return isShown ? [{ kind: 'promoted', from, to, about: null }] : [];
}
