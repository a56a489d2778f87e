// The glossary in English: what a term means everywhere, then in each deployment and version with a rule of its own.
import type { Glossary } from '../texts/panels/reading.ts';
import { errorTerms } from './errorTerms.ts';
import { failoverTerms } from './failoverTerms.ts';
import type { RoleNoun } from './roleNoun.ts';

export const glossary = (roleNoun: RoleNoun): Glossary => ({
  ...errorTerms(roleNoun),
  redis: {
    word: 'Redis',
    meaning:
      'A database that keeps its data in memory, as keys with values, and so answers very fast. It is often used as a cache, or for sessions, counters and queues. Valkey is a fork of it.',
  },
  key: {
    word: 'key',
    meaning: 'The name under which Redis keeps a value. After SET name Ada, the key name has the value Ada.',
  },
  node: {
    word: 'node',
    meaning: 'One Redis server, especially as a member of a cluster. The other nodes are its peers.',
  },
  master: {
    word: roleNoun.master,
    meaning: 'A server that takes writes, and sends them on to its replicas if it has any.',
    cluster: `In a cluster, it answers for the hash slots that it owns. Only ${roleNoun.masters} that own slots have a say in a failover.`,
    sentinel: `One ${roleNoun.master} holds all keys. Clients ask the sentinels for its address.`,
    replication: `One ${roleNoun.master} holds all keys, and clients are configured with its address.`,
  },
  replica: {
    word: 'replica (slave)',
    meaning: `A server that keeps a copy of one ${roleNoun.master}’s data. Redis’s own output still says slave.`,
    cluster: `In a cluster, it answers MOVED, except for reads on a connection that has sent READONLY. When its ${roleNoun.master} has failed, it may ask the ${roleNoun.masters} for votes and replace it.`,
    sentinel:
      'It answers reads, and by default refuses writes. It never takes over by itself: a sentinel promotes it.',
    replication:
      'It answers reads, and by default refuses writes. It never takes over by itself: a person promotes it with REPLICAOF NO ONE.',
  },
  replication: {
    word: 'replication',
    meaning: `A ${roleNoun.master} sends each write to its replicas, so they hold copies of its data. It answers the client without waiting for them, so a replica may lack the latest writes.`,
  },
  cluster: {
    word: 'cluster',
    meaning: `Redis Cluster: several ${roleNoun.masters} that divide the keys among them by hash slot, usually each with replicas. The servers watch each other, and replace a failed ${roleNoun.master} by themselves.`,
  },
  shard: {
    word: 'shard, sharding',
    meaning: `A shard is one ${roleNoun.master} with its replicas. Sharding divides the keys among several shards, as a cluster does. It adds room, whereas a replica adds a copy.`,
  },
  slot: {
    word: 'slot (hash slot)',
    meaning: `A cluster divides all keys into 16,384 groups, called hash slots, and each slot is owned by one ${roleNoun.master}. A key’s name decides its slot, which is the name’s CRC16 checksum modulo 16384. If the name contains {…}, only the part inside counts, so that related keys can share a slot. Why 16,384? The servers keep telling each other which slots they own, with one bit for each slot. That is only 2 kB, and enough slots for about 1,000 ${roleNoun.masters}.`,
  },
  clusterBus: {
    word: 'cluster bus',
    meaning:
      'The second port of every node of a cluster (client port + 10000), where the nodes talk to each other in a binary protocol: heartbeats, FAIL, vote requests, votes, slot updates. Clients never use it.',
  },
  gossip: {
    word: 'gossip, heartbeat',
    meaning:
      'The nodes of a cluster ping each other: every second one of five peers picked at random, and any peer whose last pong is older than half the node timeout. Each ping and pong also carries the sender’s slots and epochs, and how it sees a few other nodes. That is the gossip.',
    variant: {
      trait: 'spreadsForget',
      is: true,
      meaning:
        'The nodes of a cluster ping each other: every second one of five peers picked at random, and any peer whose last pong is older than half the node timeout. Each ping and pong also carries the sender’s slots and epochs, and how it sees a few other nodes. That is the gossip. It also spreads a CLUSTER FORGET to the other nodes.',
    },
  },
  nodeTimeout: {
    word: 'node timeout',
    meaning:
      'cluster-node-timeout: how long a node may stay silent before a peer suspects it. Redis’s default is 15 s; here it is 5 s unless the scenario says otherwise. Several other waits are multiples of it.',
  },
  ...failoverTerms(roleNoun),
  epoch: {
    word: 'epoch',
    meaning:
      'A counter that numbers elections, and only grows. Each cluster node or sentinel keeps the highest that it has heard of, and adds one to start an election. It is what Raft calls a term.',
  },
  configEpoch: {
    word: 'config epoch',
    meaning: `The version number of a claim about who is the ${roleNoun.master}. The higher one wins.`,
    cluster: `In a cluster, each ${roleNoun.master} has one for its slots. If two ${roleNoun.masters} have the same, the one with the smaller node ID takes a new epoch.`,
    sentinel: `For sentinels, it is the epoch of the failover that chose the ${roleNoun.master}. A sentinel that hears of a higher one switches to that ${roleNoun.master}.`,
  },
  update: {
    word: 'UPDATE',
    meaning: `A message to a cluster node whose slots are out of date. It names the owner with the higher config epoch. That is how a ${roleNoun.master} that comes back learns that it was replaced.`,
  },
  offset: {
    word: 'offset',
    meaning: `How many bytes of its replication stream a ${roleNoun.master} has written, or a replica has processed. Within one history, the difference shows how far behind the replica is.`,
  },
  lag: {
    word: 'lag',
    meaning: `Bytes that the ${roleNoun.master} has written and the replica has not processed yet. If the ${roleNoun.master} dies now and the replica takes over, the writes in them are lost, acknowledged or not. As a time, it is the age of the oldest acknowledged write that the replica lacks; 0.0 s means that it has them all.`,
  },
  replid: {
    word: 'replid',
    meaning:
      'The ID of a replication history: 40 hexadecimal digits. Offsets can only be compared within one history. A promoted replica begins a new one and remembers the old one.',
  },
  fullResync: {
    word: 'full resync',
    meaning: `The replica drops its data and receives a snapshot of everything from its ${roleNoun.master}, then the stream from there on. The more data, the longer it takes.`,
  },
  acknowledged: {
    word: 'acknowledged write',
    meaning: `A write that the ${roleNoun.master} has answered without an error, such as with OK. The answer waits for no replica, and by default not for the disk. So a crash or a failover can lose writes that a client thinks are safe.`,
  },
  atomicMigration: {
    word: 'atomic slot migration',
    meaning:
      'A way to move whole slots at once in a cluster of Redis 8.8 or Valkey 9.1: the source sends a snapshot and the writes since, pauses writes, and the target takes the slots. Clients get one MOVED, and neither ASK nor TRYAGAIN. In Redis the target is told to begin, and tries again after a failure. In Valkey the source is told, and a failure ends it.',
  },
  slotTable: {
    word: 'slot table',
    meaning:
      'A cluster client’s own map from slots to nodes, so that most requests go to the right node at once. When it is out of date, MOVED corrects it.',
  },
  fullCoverage: {
    word: 'full coverage',
    meaning:
      'cluster-require-full-coverage, yes by default: if a single slot is unassigned or its owner is FAIL, a node refuses every command with keys. If it is set to no, the node goes on serving the other slots.',
  },
  minority: {
    word: 'minority',
    meaning: 'The side of a network split that has too few votes for a majority.',
    cluster: `In a cluster, it can neither agree on FAIL nor elect a ${roleNoun.master}, and its ${roleNoun.masters} stop taking writes after about the node timeout. Writes they acknowledged until then may be lost.`,
    sentinel: `Its sentinels cannot elect a leader. By default, a ${roleNoun.master} on that side goes on taking writes, which may be lost.`,
  },
  nodesConf: {
    word: 'nodes.conf',
    meaning:
      'The file in which each node keeps what it knows of the cluster: IDs, addresses, slots, epochs, its last vote. It survives a kill. How much of the data survives depends on persistence.',
  },
  standalone: {
    word: 'standalone',
    meaning:
      'One redis-server without replicas and without a cluster. It holds all keys, and no server takes over when it is gone. A restart brings back what is on its disk.',
  },
  replicaof: {
    word: 'REPLICAOF',
    meaning: `REPLICAOF host port makes a server copy another; REPLICAOF NO ONE makes it a ${roleNoun.master} with what it has.`,
    cluster: 'A node of a cluster refuses it. There, use CLUSTER REPLICATE and CLUSTER FAILOVER.',
    sentinel: 'The sentinels send it during a failover.',
    replication: 'Without sentinels, a person has to send it to each server.',
  },
  stale: {
    word: 'stale read',
    meaning:
      'A value read from a replica that has not received the latest writes yet. Replicas answer reads even while their link is down, unless replica-serve-stale-data is no.',
    cluster: 'In a cluster, they answer reads only on a connection that has sent READONLY.',
  },
  minReplicas: {
    word: 'min-replicas-to-write',
    meaning: `A ${roleNoun.master} refuses writes (NOREPLICAS) unless at least this many replicas have answered within min-replicas-max-lag seconds. A split brain then loses fewer writes, but the ${roleNoun.master} refuses more of them.`,
  },
  wait: {
    word: 'WAIT',
    meaning:
      'WAIT n ms blocks the client until n replicas have acknowledged its writes, or the time is over. The reply says how many did. The write itself is done already and is not undone.',
  },
  rdb: {
    word: 'RDB file',
    meaning:
      'A snapshot of everything, written now and then by a child process: save 5 1 means after 5 seconds if at least one key changed. A crash loses what came after the last one.',
  },
  aof: {
    word: 'append-only file',
    meaning:
      'Every write is appended to a file (appendonly yes) and synced to the disk once a second (appendfsync everysec). When a server starts, it replays the file.',
  },
  sentinel: {
    word: 'Sentinel',
    meaning: `A process that pings the servers, agrees with other sentinels that a ${roleNoun.master} is down, and carries out a failover. Clients ask it where the ${roleNoun.master} is: SENTINEL GET-MASTER-ADDR-BY-NAME. How many do you need? At least three, so that a majority remains when one fails.`,
  },
  sdown: {
    word: 'sdown',
    meaning:
      'Subjectively down: this one sentinel has had no valid answer for down-after-milliseconds. It is an opinion, as PFAIL is in a cluster, and changes nothing for clients.',
  },
  odown: {
    word: 'odown',
    meaning: `Objectively down: a sentinel marks a ${roleNoun.master} odown once enough sentinels, itself included, see it as sdown. Only a ${roleNoun.master} can be odown, and only then does a failover start.`,
  },
  sentinelQuorum: {
    word: 'quorum of sentinels',
    meaning: `How many sentinels must agree that a ${roleNoun.master} is down before one of them tries a failover. It is set in sentinel.conf. To become the leader, a sentinel also needs the votes of a majority of all known sentinels, dead ones included.`,
  },
  leader: {
    word: 'leader',
    meaning:
      'The sentinel that carries a failover out. It asks the others for their vote in a new epoch; each votes once in an epoch, for the first that asks. The leader needs a majority of all sentinels, and at least the quorum.',
  },
  tilt: {
    word: 'TILT',
    meaning:
      'A sentinel whose clock has jumped, or that was stopped for more than two seconds, protects you from its own mistakes: for 30 seconds it only watches, starts no failover, and reports no server as down.',
  },
  splitBrain: {
    word: 'split brain',
    meaning: `Two ${roleNoun.masters} for the same keys at once: the old one behind a cut, and the promoted one. When one becomes a replica, the writes that only it had are lost, acknowledged or not.`,
    cluster:
      'In a cluster, the old one stops taking writes after about the node timeout, and gives way when the cut heals.',
    sentinel:
      'By default, the old one goes on taking writes. When the cut heals, the sentinels make it a replica.',
    replication: `Without sentinels, both stay ${roleNoun.masters} until a person chooses one.`,
  },
  scaleUp: {
    word: 'scale up',
    meaning:
      'To give a server a faster processor or more memory. Your program stays as it is, but this ends at the largest machine.',
  },
  scaleOut: {
    word: 'scale out',
    meaning: `To grow by adding servers, as in a cluster. There, a new ${roleNoun.master} takes slots from the others, and with them a share of the keys and the load.`,
  },
  maxmemory: {
    word: 'maxmemory',
    meaning:
      'How much memory a server may use. With noeviction, the default, a full server refuses writes with OOM and still answers reads. Giving one server more memory is called scaling up. The largest machine is its limit.',
  },
  hotKey: {
    word: 'hot key',
    meaning: `A key that gets a large share of all requests. A key lives on one ${roleNoun.master}, so more ${roleNoun.masters} cannot share its load.`,
  },
  cacheAside: {
    word: 'cache-aside',
    meaning:
      'The usual way to use Redis as a cache. The app asks Redis first. After a miss, it asks its database, and stores the answer in Redis with a time to live.',
  },
  metastable: {
    word: 'metastable failure',
    meaning:
      'An outage that goes on after its cause is gone. For example, an empty cache overloads the database, whose answers then come too late to refill the cache. Less traffic ends it.',
  },
  idempotent: {
    word: 'idempotent',
    meaning:
      'Safe to repeat: running the command twice leaves the same data as running it once. SET is idempotent, but RPUSH and INCR are not. A client that retries after a lost reply may run a command twice.',
  },
  zone: {
    word: 'zone',
    meaning: `A named group of machines that fail together: a rack, a data centre. A ${roleNoun.master} and its replica are placed in different zones, and a zone can be killed or cut off as a whole.`,
  },
  hashTag: {
    word: 'hash tag',
    meaning:
      'In a cluster: the part of a key’s name in braces. Only it is hashed, so {user1}:name and {user1}:cart share a slot, and one command can use both.',
  },
  resharding: {
    word: 'resharding',
    meaning: `Moving slots with their keys from one ${roleNoun.master} of a cluster to another, while clients go on working. A new ${roleNoun.master} has no keys until it gets slots in this way.`,
  },
  backlog: {
    word: 'backlog',
    meaning: `The latest part of the replication stream, which a ${roleNoun.master} keeps in memory (repl-backlog-size). A replica that has missed more than this needs a full resync.`,
  },
  partialResync: {
    word: 'partial resync',
    meaning: `After a short break, a replica gets only the writes that it has missed, from its ${roleNoun.master}’s backlog. It keeps its data.`,
  },
  manualFailover: {
    word: 'manual failover',
    meaning: `A change of ${roleNoun.master} that a person asks for, as before an upgrade. With CLUSTER FAILOVER, the ${roleNoun.master} holds back writes until the replica has caught up, so none is lost.`,
  },
  replicaMigration: {
    word: 'replica migration',
    meaning: `In a cluster, a ${roleNoun.master} that has lost its last replica gets one from a ${roleNoun.master} that has a replica to spare.`,
  },
});
