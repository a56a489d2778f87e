// The subject of each kind of news about the followed key, apart from the key itself. Pure.
import { keySlot } from '../../../engine/server/keyspace/slot';
import type { KeyNews, Routing, Spread } from '../../../i18n/key';
import { latestDeed } from '../../key/commands';
import { owns } from '../cluster/nodes';
import type { Known } from '../../state/facts';
import { about, link, request } from './shared';
import type { Subjects } from './shared';
import type { Subject } from '../subject';

const copies = ({ master, odd, others }: Spread) => request(master, odd?.node, others);

export const keySubjects: Subjects<KeyNews> = {
  set: copies,
  holds: copies,
  behind: link,
  stale: (news) => ({ ...link(news), message: 'request' }),
  rivals: ({ master, node }) => about(master, node),
  promoted: ({ master }) => about(master),
  loaded: ({ master }) => about(master),
  lost: ({ master, by }) => about(master, by),
  missed: ({ master, by }) => about(master, by),
  undone: ({ master }) => about(master),
  expired: ({ master }) => about(master),
  evicted: ({ node, master }) => about(node, master),
  absent: ({ master, odd }) => request(master, odd?.node),
};

/**
 * Returns the subject of a routing headline: its node, and the servers that own or import the slots of the
 * command's keys.
 */
export function routingSubject({ node }: Routing, { nodes, notes }: Known): Subject {
  const slots = latestDeed(notes)?.context?.keys?.map(keySlot) ?? [];
  const holders = nodes.filter((one) =>
    slots.some((slot) => owns(one, slot) || one.relations.importing.includes(slot)),
  );
  return request(
    node,
    holders.map(({ name }) => name),
  );
}
