// The glossary's entries for a failover, from the first suspicion to the promotion, in English.
import type { Glossary } from '../texts/panels/reading.ts';
import type { RoleNoun } from './roleNoun.ts';

export const failoverTerms = (roleNoun: RoleNoun) =>
  ({
    pfail: {
      word: 'PFAIL',
      meaning: `Possible failure: the opinion of one node in a cluster. It has waited for an answer to its ping, and heard nothing else from that peer, for longer than the node timeout. Nothing changes for clients until enough ${roleNoun.masters} agree. The command CLUSTER NODES marks such a node with the flag “fail?”.`,
      variant: {
        trait: 'limitsReconnects',
        is: true,
        meaning:
          'Possible failure: the opinion of one node in a cluster. It has waited for an answer to its ping, and heard nothing else from that peer, for longer than the node timeout. A ping needs a connection, and a small Valkey cluster retries a closed port only every twentieth of the node timeout. So with a long timeout it suspects a killed node later than Redis does.',
      },
    },
    fail: {
      word: 'FAIL',
      meaning: `Agreed failure in a cluster. A node that suspects a peer marks it FAIL once a majority of ${roleNoun.masters} has reported the same within twice the node timeout, and tells all nodes at once. They accept this and do not count again.`,
      variant: {
        trait: 'strangerFails',
        is: true,
        meaning: `Agreed failure in a cluster. A node that suspects a peer marks it FAIL once a majority of the ${roleNoun.masters} with slots has reported the same within twice the node timeout, and tells all nodes at once. Valkey needs no majority if a node with another ID answers at the peer’s address.`,
      },
    },
    quorum: {
      word: 'quorum',
      meaning: `How many processes must agree before a ${roleNoun.master} counts as failed.`,
      cluster: `In a cluster, it is a majority of the ${roleNoun.masters} that own slots: size / 2 + 1. That many turn PFAIL into FAIL, and that many votes win an election. Failed ${roleNoun.masters} still count in the size.`,
      sentinel:
        'For sentinels, it is a setting. To carry out the failover, one of them also needs the votes of a majority of all sentinels.',
    },
    failover: {
      word: 'failover',
      meaning: `A replica becomes the ${roleNoun.master} in place of the old one, usually because that one has failed.`,
      cluster:
        'In a cluster, no process directs it: every node acts on what it has heard. Its steps are suspicion, agreement, election and promotion.',
      sentinel: `The sentinels agree that the ${roleNoun.master} is down, and elect a leader. It promotes a replica, and points the other replicas at it.`,
      replication:
        'Without sentinels, a person has to promote a replica, and point the other replicas and the clients at it.',
      standalone: 'A single server has no replica, so it has no failover.',
    },
    election: {
      word: 'election',
      meaning: `A vote on which process may act when a ${roleNoun.master} has failed.`,
      cluster: `In a cluster, a replica whose ${roleNoun.master} is FAIL waits 500 ms, up to 499 ms at random, and a second for each rank; then it raises the epoch and asks all ${roleNoun.masters} for their vote. Without a majority in twice the node timeout (at least 2 s) it expires; a new one may start after twice that time.`,
      sentinel:
        'The sentinels elect one of themselves as the leader. It needs a majority of all sentinels, and at least the quorum. Then it chooses the replica.',
      variant: {
        trait: 'electionDelay',
        is: 'scaled',
        meaning: `In a cluster, a replica whose ${roleNoun.master} is FAIL raises the epoch and asks all ${roleNoun.masters} for their vote. On Valkey the one that is first in line asks at once. Others wait one step (a thirtieth of the node timeout, at most 500 ms), up to one more at random, and more for their ranks. Without a majority the next try comes after four node timeouts (at least 4 s), or as soon as another node has won that epoch.`,
      },
    },
    rank: {
      word: 'rank',
      meaning: `In a cluster: how many other replicas of the same ${roleNoun.master} have a higher replication offset. Each rank makes a replica wait a second longer, so that the one with the most data usually asks first.`,
      variant: {
        trait: 'electionDelay',
        is: 'scaled',
        meaning: `In a cluster: how many other replicas of the same ${roleNoun.master} have a higher replication offset, or the same offset and a smaller node ID. Each rank costs two steps of the election’s delay. The shard rank counts failed shards with a smaller shard ID, and costs one step each. A replica with data and both ranks 0 is first in line once all replicas of its ${roleNoun.master} have seen the FAIL.`,
      },
    },
    vote: {
      word: 'vote',
      meaning: 'The consent of one process to a candidate in an election.',
      cluster: `In a cluster, a ${roleNoun.master} votes at most once in an epoch, and only if it sees the candidate’s ${roleNoun.master} as FAIL itself, has not voted for a replica of that ${roleNoun.master} within twice the node timeout, and knows no newer owner of the slots.`,
      sentinel:
        'Only sentinels vote. Each votes once in an epoch: for the first sentinel that asks, or for itself if it starts first.',
      variant: {
        trait: 'votePause',
        is: 0,
        meaning: `In a cluster, a ${roleNoun.master} votes at most once in an epoch, and only if it knows no newer owner of the slots. It must see the candidate’s ${roleNoun.master} as FAIL itself, unless the candidate is first in line. Valkey has no pause between votes, but a restarted ${roleNoun.master} gives none in its first two seconds.`,
      },
    },
    promotion: {
      word: 'promotion',
      meaning: `A replica becomes a ${roleNoun.master}, with the data that it has.`,
      cluster: `In a cluster, a candidate with a majority of votes promotes itself. It takes the election’s epoch as its config epoch, takes the slots of the old ${roleNoun.master}, and tells all nodes with a pong.`,
      sentinel: 'The leader of the sentinels chooses the replica, and sends it REPLICAOF NO ONE.',
      replication: 'A person sends it REPLICAOF NO ONE.',
    },
  }) satisfies Partial<Glossary>;
