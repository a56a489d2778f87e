// The subject of each kind of news about the followed key, apart from the key itself. Pure.
import { keySlot } from '../../../engine/server/keyspace/slot';
import type { KeyNews, CommandRouting, Spread } from '../../../i18n/key';
import { latestActionOrPromotion } from '../../key/commands';
import { serverOwnsSlot } from '../situations/nodes';
import type { RunFacts } from '../../state/facts';
import { nodesSubject, replicationLinkSubject, requestSubject } from './shared';
import type { SubjectTable } from './shared';
import type { Subject } from './subject';

const copies = ({ master, odd, others }: Spread) => requestSubject(master, odd?.node, others);

export const keySubjects: SubjectTable<KeyNews> = {
  set: copies,
  holds: copies,
  behind: replicationLinkSubject,
  stale: (news) => ({ ...replicationLinkSubject(news), message: 'request' }),
  rivals: ({ master, node }) => nodesSubject(master, node),
  promoted: ({ master }) => nodesSubject(master),
  loaded: ({ master }) => nodesSubject(master),
  lost: ({ master, by }) => nodesSubject(master, by),
  missed: ({ master, by }) => nodesSubject(master, by),
  undone: ({ master }) => nodesSubject(master),
  expired: ({ master }) => nodesSubject(master),
  evicted: ({ node, master }) => nodesSubject(node, master),
  absent: ({ master, odd }) => requestSubject(master, odd?.node),
};

/**
 * Returns the subject of a routing headline: its node, and the servers that own or import the slots of the
 * command's keys.
 */
export function routingSubject({ node }: CommandRouting, { nodes, notes }: RunFacts): Subject {
  const slots = latestActionOrPromotion(notes)?.context?.keys?.map(keySlot) ?? [];
  const holders = nodes.filter((one) =>
    slots.some((slot) => serverOwnsSlot(one, slot) || one.relations.importing.includes(slot)),
  );
  return requestSubject(
    node,
    holders.map(({ name }) => name),
  );
}
