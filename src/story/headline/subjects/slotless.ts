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
  sdown: ({ node, by }, known) => about(node, by, accusers(node, known)),
  noQuorum: ({ node, by }) => about(node, by),
  doubted: ({ node, by }) => about(node, by),
  odown: ({ node, alone }, known) => about(node, alone, accusers(node, known)),
  leader: ({ sentinel, node, alone }, known) => vote(sentinel, node, alone, watchers(known)),
  leads: ({ sentinel, replica }, known) => about(sentinel, replica, watchedBy(sentinel, known)),
  coordinated: ({ sentinel, replica, ballot }, known) =>
    ballot
      ? vote(sentinel, watchedBy(sentinel, known), watchers(known))
      : about(sentinel, replica, watchedBy(sentinel, known)),
  tooFew: ({ node }, { sentinels }) => about(node, namesOf(sentinels)),
  noReplica: ({ node }, known) => about(node, replicas(known)),
  delayed: ({ node }, known) => about(node, watchers(known)),
  misdirected: ({ node }, known) => about(node, watchers(known)),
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
  staleRead: ({ node }, known) => ({ ...links([node], [], known), message: 'request' }),
  lagging: ({ nodes }, known) => links(nodes, [], known),
  connecting: sync,
  unfed: ({ nodes, master }, known) => links(nodes, [master], known),
  serverAway: ({ nodes, master, behind }) => about(nodes, master, behind),
  endangered: atRisk,
  spare: ({ node }) => about(node),
};
