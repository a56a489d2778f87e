// The first sentence about a node, as a value; i18n has the words. Pure.
import { slotsText } from '../../../i18n';
import type { NodeSummary } from '../../../i18n/details';
import type { NodeView, ServerView } from '../../store';

const rangesOf = (slots: ServerView['slots']): string =>
  slotsText(slots.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(','));

/** For a master that is gone: what has become of its role. */
function gone(node: ServerView, nodes: readonly NodeView[], slotted: boolean): NodeSummary {
  const { name, shard, slots } = node;
  const successor = nodes.find(
    (other) => other !== node && other.role === 'master' && other.shard === shard && other.slots.length > 0,
  );
  return {
    type: 'dead',
    name,
    slots: slotted ? rangesOf(slots) : '',
    successor: successor?.name ?? null,
  };
}

function ofReplica({ name, master, linkUp, copying, election, chosen }: ServerView): NodeSummary {
  if (election?.phase === 'waitingVotes')
    return { type: 'asksVotes', name, votes: election.votes, needed: election.needed };
  if (election) return { type: 'willAsk', name };
  if (chosen) return { type: 'chosen', name };
  if (copying !== null) return { type: 'copies', name, master: master ?? '' };
  return { type: linkUp ? 'follows' : 'lostMaster', name, master: master ?? '' };
}

export function summaryOf(node: NodeView, nodes: readonly NodeView[], slotted: boolean): NodeSummary {
  const { name, process } = node;
  if (process === 'dead')
    return node.role === 'master'
      ? gone(node, nodes, slotted)
      : { type: 'dead', name, slots: '', successor: null };
  if (process === 'frozen') return { type: 'frozen', name };
  if (node.cutOff) return { type: 'apart', name };
  if (node.role === 'sentinel') return { type: 'watches', name, master: node.follows };
  if (node.role === 'replica') return ofReplica(node);
  if (node.refusesWrites) return { type: 'refuses', name };
  if (!slotted) return { type: 'master', name };
  if (node.slots.length > 0) return { type: 'serves', name, slots: rangesOf(node.slots) };
  return { type: node.knows > 1 ? 'empty' : 'stranger', name };
}
