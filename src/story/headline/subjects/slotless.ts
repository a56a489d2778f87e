// The subject of each headline of a standalone, replicated or Sentinel world. The nodes that the headline
// names come first. Pure.
import type { SlotlessSituation } from '../../../i18n';
import { isUp, namesOf } from '../../state/run';
import { wholeWorld } from '../subject';
import type { Known } from '../../state/facts';
import { about, atRisk, link, links, request, sharedSubjects, sync, vote } from './shared';
import type { Subjects } from './shared';

const watchers = ({ sentinels }: Known) => namesOf(sentinels.filter(isUp));
const replicas = ({ nodes }: Known) => namesOf(nodes.filter(({ role }) => role === 'replica'));
const watchedBy = (sentinel: string, { sentinels }: Known) =>
  sentinels.find(({ name }) => name === sentinel)?.follows;
const accusers = (node: string, { nodes }: Known) => nodes.find(({ name }) => name === node)?.suspectedBy;

export const slotlessSubjects: Subjects<SlotlessSituation> = {
  ...sharedSubjects,
  watched: () => wholeWorld,
  well: () => wholeWorld,
  // A server by itself has nothing to show but its requests.
  alone: ({ node }) => request(node),
  copied: ({ node, replicas: count }) => (count === 0 ? request(node) : wholeWorld),
  unwatched: ({ node }) => about(node),
  noPassword: ({ node, by }) => about(node, by),
  unnoticed: ({ node, by }) => about(node, by),
  sdown: ({ node, by }, facts) => about(node, by, accusers(node, facts)),
  noQuorum: ({ node, by }) => about(node, by),
  doubted: ({ node, by }) => about(node, by),
  odown: ({ node, alone }, facts) => about(node, alone, accusers(node, facts)),
  leader: ({ sentinel, node, alone }, facts) => vote(sentinel, node, alone, watchers(facts)),
  leads: ({ sentinel, replica }, facts) => about(sentinel, replica, watchedBy(sentinel, facts)),
  coordinated: ({ sentinel, replica, ballot }, facts) =>
    ballot
      ? vote(sentinel, watchedBy(sentinel, facts), watchers(facts))
      : about(sentinel, replica, watchedBy(sentinel, facts)),
  tooFew: ({ node }, { sentinels }) => about(node, namesOf(sentinels)),
  noReplica: ({ node }, facts) => about(node, replicas(facts)),
  delayed: ({ node }, facts) => about(node, watchers(facts)),
  misdirected: ({ node }, facts) => about(node, watchers(facts)),
  sentinelAway: ({ nodes }) => about(nodes),
  ignored: ({ node, master }) => request(node, master),
  tilt: ({ sentinel }) => about(sentinel),
  returning: ({ node, master }) => about(node, master),
  silent: ({ node, all, awaited }) => about(awaited?.node, node, all),
  oldAddress: ({ node, master }) => request(node, master),
  noMaster: ({ node }) => about(node),
  awaitsHeir: ({ node, heir }) => about(node, heir),
  twoMasters: ({ nodes }) => about(nodes),
  starting: ({ node, keepers }) => about(node, keepers),
  back: ({ node, keepers }) => about(node, keepers),
  promoted: ({ node, others }, { nodes }) =>
    about(node, namesOf(nodes.filter(({ role, spare }) => role === 'master' && !spare)), others),
  follows: link,
  staleRead: ({ node }, facts) => ({ ...links([node], [], facts), message: 'request' }),
  lagging: ({ nodes }, facts) => links(nodes, [], facts),
  connecting: sync,
  unfed: ({ nodes, master }, facts) => links(nodes, [master], facts),
  serverAway: ({ nodes, master, behind }) => about(nodes, master, behind),
  endangered: atRisk,
  spare: ({ node }) => about(node),
};
