// The subject of each headline about the followed key: the nodes, link and kind of message that the picture
// emphasises. The caller adds the key itself. Pure.
import type { KeyNews, ValueHolders } from '../../i18n/texts/story/key';
import { nodesSubject, replicationLinkSubject, requestSubject } from './shared';
import type { SubjectTable } from './shared';

/** Returns a subject with the key's master, a server whose value differs, and those with the same value. */
const holdersSubject = ({ master, differingCopy, otherHolders }: ValueHolders) =>
  requestSubject(master, differingCopy?.node, otherHolders);

/**
 * The function that returns the subject, for each type of fact ("news") about the followed key. `master` is
 * the key's current master. `nodesSubject` emphasises only nodes; `requestSubject` also highlights clients'
 * requests, and `replicationLinkSubject` the link from `master` to the replica `node`.
 */
export const keySubjects: SubjectTable<KeyNews> = {
  // The user has just set the key, or it simply has a value.
  set: holdersSubject,
  holds: holdersSubject,
  // A replica has not received the user's write yet.
  behind: replicationLinkSubject,
  // The user has read an old value from a replica.
  stale: (news) => ({ ...replicationLinkSubject(news), message: 'request' }),
  // Two masters have different values (split brain).
  rivals: ({ master, node: otherMaster }) => nodesSubject(master, otherMaster),
  // The write has survived a failover, or a restart.
  promoted: ({ master }) => nodesSubject(master),
  loaded: ({ master }) => nodesSubject(master),
  // The master lacks an acknowledged write. It is gone for good, or (`missed`) may still be on another server.
  lost: ({ master, by: acknowledgedBy }) => nodesSubject(master, acknowledgedBy),
  missed: ({ master, by: acknowledgedBy }) => nodesSubject(master, acknowledgedBy),
  // The master lacks what a script wrote before it failed.
  undone: ({ master }) => nodesSubject(master),
  // The master has no such key.
  expired: ({ master }) => nodesSubject(master),
  evicted: ({ node: evictedBy, master }) => nodesSubject(evictedBy, master),
  absent: ({ master, differingCopy }) => requestSubject(master, differingCopy?.node),
};
