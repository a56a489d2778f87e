// Predicts what a new master waits for before it can take slots. It predicts only in a cluster that has no
// other trouble. Pure.
import { newcomerIn } from '../../worker/director/situation';
import { isAllWritable } from '../state/run';
import type { ServerView } from '../state/run';
import { isPrompt } from '../state/servers';
import { serversOf, stepsFor } from './coming';
import type { Coming, Now } from './coming';

/** How long a forgotten node is not learned again by gossip: one minute, plus a margin. */
const BLACKLISTED = 61_000_000;

const isWell = (node: ServerView): boolean =>
  isPrompt(node) &&
  node.state === 'up' &&
  !node.relations.addressUnknown &&
  !node.relations.listsStaleId &&
  node.relations.slowTo.length + node.relations.resendsTo.length === 0;

export function afterJoin({ nodes, notes, cuts, ring, outlook }: Now): Coming | null {
  const members = serversOf(nodes).filter(({ knows, relations }) => knows > 1 || relations.stillListed);
  const newcomer = newcomerIn(members);
  if (!newcomer || cuts.length + outlook.length > 0 || !isAllWritable({ ring })) return null;
  const { name, isKnown } = newcomer;
  const met = notes.findLast(({ type, process }) => type === 'met' && process === name);
  const mayBeBlacklisted = notes.some(
    ({ type, at }) => type === 'forgotten' && at > (met?.at ?? 0) - BLACKLISTED,
  );
  if (!met || mayBeBlacklisted || !members.every((node) => isWell(node) && node.knows > 1)) return null;
  return stepsFor(name, isKnown ? 'newcomerReady' : 'gossip');
}
