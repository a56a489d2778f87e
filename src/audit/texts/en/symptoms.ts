// English: why a server refuses writes, and the signs of trouble that a model does not explain.
import type { Refusal, Symptom } from '../../read';
import { isDisagreement, isHazard } from '../../read/topology';
import { hazardEffects, hazardTexts } from './hazards';
import { lastCopy } from './lastCopy';
import { disagreementText } from './staleViews';

interface RefusalTexts {
  /** Follows the names of one server, or of several. */
  readonly state: readonly [one: string, many: string];
  /** Null if writes get no answer. */
  readonly error: string | null;
  readonly rule: string;
  readonly todo: string;
}

export const refusals: Readonly<Record<Refusal, RefusalTexts>> = {
  outOfMemory: {
    state: ['is over maxmemory and may evict nothing', 'are over maxmemory and may evict nothing'],
    error: 'OOM',
    rule: 'With maxmemory-policy noeviction, or a volatile policy and no keys with a TTL, a master frees no memory by itself.',
    todo: 'Raise maxmemory, delete keys, or choose an allkeys eviction policy.',
  },
  saveFailed: {
    state: ['could not save its snapshot', 'could not save their snapshots'],
    error: 'MISCONF',
    rule: 'With save points and stop-writes-on-bgsave-error yes, a master takes no writes until a save succeeds. No failover follows in a cluster.',
    todo: 'The log says why: often a full disk, a directory that cannot be written, or too little memory to fork. Repair that, then run BGSAVE.',
  },
  aofFailed: {
    state: ['cannot write its append-only file', 'cannot write their append-only files'],
    error: 'MISCONF',
    rule: 'A master takes no writes while it cannot append them to its file. No failover follows in a cluster.',
    todo: 'Free or repair the disk. The server tries again by itself.',
  },
  loading: {
    state: ['is still loading its data', 'are still loading their data'],
    error: 'LOADING',
    rule: 'A server answers neither reads nor writes while it loads, and is not replaced for that.',
    todo: 'Wait: loading_eta_seconds in INFO persistence says how long. A restart begins the loading anew.',
  },
  noReplicas: {
    state: ['counts too few replicas in sync', 'count too few replicas in sync'],
    error: 'NOREPLICAS',
    rule: 'A master takes writes only while min_slaves_good_slaves reaches min-replicas-to-write.',
    todo: 'Bring the replicas back in sync, add one, or lower min-replicas-to-write.',
  },
  watchedReplica: {
    state: [
      'is a replica, but the sentinels give it to clients as the master',
      'are replicas, but the sentinels give them to clients as masters',
    ],
    error: 'READONLY',
    rule: 'Sentinels do not follow a master that was made a replica without them. They flag it as down after a while, although it runs.',
    todo: 'Ask the sentinels again, since a failover may have come between the texts. If they still name this server, do not restart or promote it: its INFO replication has the real master as master_host. On each sentinel, run SENTINEL REMOVE, then SENTINEL MONITOR with that address, and set the password and timeouts again.',
  },
  paused: {
    state: ['has paused writes', 'have paused writes'],
    error: null,
    rule: 'During CLIENT PAUSE, and for a moment in a failover or a shutdown, a server holds back writes. No failover follows in a cluster.',
    todo: 'paused_reason and paused_timeout_milliseconds in INFO clients say why and for how long. If nobody needs the pause, CLIENT UNPAUSE ends it; SHUTDOWN ABORT ends that of a shutdown, and FAILOVER ABORT that of a FAILOVER.',
  },
  handover: {
    state: ['waits for a replica in a FAILOVER command', 'wait for replicas in FAILOVER commands'],
    error: null,
    rule: 'FAILOVER holds back writes until the replica has caught up and taken over. Without TIMEOUT it waits for ever.',
    todo: 'Look at master_failover_state again. If it has not changed, send FAILOVER ABORT to this server, then check the replica, and that only one of the two is a master.',
  },
  maxClients: {
    state: ['has too low a maxclients for the clients', 'have too low a maxclients for the clients'],
    error: 'ERR max number of clients reached',
    rule: 'At maxclients a server refuses new connections, and those that are open go on. After a failover, all clients connect anew.',
    todo: 'Raise maxclients, or close idle connections: CLIENT LIST shows them.',
  },
  login: {
    state: [
      'differs from its master in requirepass or protected-mode',
      'differ from their masters in requirepass or protected-mode',
    ],
    error: 'an error at login',
    rule: 'Settings are not replicated, and clients log in to the new master as they did to the old one.',
    todo: 'Give all servers the same requirepass and protected-mode. Clients with an ACL user of their own may not be affected.',
  },
  noPromotion: {
    state: [
      'refuses the commands that would promote it, because of rename-command or an ACL',
      'refuse the commands that would promote them, because of rename-command or an ACL',
    ],
    error: 'EXECABORT',
    rule: 'Sentinels send SLAVEOF, CONFIG REWRITE and CLIENT KILL in one MULTI. If one is refused, none runs, and they may choose the same replica again.',
    todo: 'Allow these commands on every server. Or tell each sentinel their new names with sentinel rename-command, or a user that may run them with sentinel auth-user. If that is done already, paste sentinel.conf and ACL LIST.',
  },
  loop: {
    state: [
      'copies its own replica, so there is no master',
      'copy their own replicas, so there is no master',
    ],
    error: 'READONLY',
    rule: 'Servers that copy each other are all replicas, and replicas take no writes.',
    todo: 'Run REPLICAOF NO ONE on the server with the newest data.',
  },
};

const askAgain = 'Paste CLUSTER NODES from that same server.';
const askTitles = 'Write the address of its server above each INFO, such as === 10.0.0.1:6379 ===.';
const askInfo = 'Paste INFO from that server, with its prompt.';
const askMasters =
  'The name is wrong, or that sentinel does not watch this master. Paste its SENTINEL masters.';

const noFailover = {
  title: 'A sentinel reports that no failover is possible',
  cost: 'If the master is lost, it stays down until a person acts.',
};

/** For the symptoms whose effect is known. */
export const effects: Partial<
  Record<Symptom['kind'], { readonly title: string; readonly cost: string; readonly rule: string }>
> = {
  noQuorum: { ...noFailover, rule: 'A failover needs the quorum, and a majority of all sentinels.' },
  noGoodReplica: {
    ...noFailover,
    rule: 'Sentinels promote only a replica that answers, has recent data, and whose priority is not 0.',
  },
  ...hazardEffects,
  fullMemory: {
    title: 'A server may refuse writes',
    cost: 'When no key with a TTL is left, a master answers OOM to writes.',
    rule: 'A volatile policy evicts only keys with a TTL.',
  },
  loneNode: {
    title: 'A node runs alone, outside your cluster',
    cost: 'It protects no data, and clients that connect to it get CLUSTERDOWN.',
    rule: 'A node that starts without its nodes.conf knows no other node. Its cluster_state is about itself alone.',
  },
  loopback: {
    title: 'Clients on other machines may not reach every server',
    cost: 'A client on another machine connects to its own machine instead, now or after a failover.',
    rule: 'Sentinels and cluster nodes pass on an address as they know it. The other results leave this out.',
  },
};

const promoted = (name: string) =>
  [
    `${name} is a master already, and the sentinels do not follow it`,
    `Ask the sentinels again, since a failover may have come between the texts. If they still name the old master, force no failover: it can demote ${name} and lose its writes. Check that ${name} has the data. Then, on each sentinel, run SENTINEL REMOVE and SENTINEL MONITOR with its address, and set the password and timeouts again; correct the file of a stopped sentinel before it starts. Start the old master only with replicaof and that address in its configuration, and upgrade it first if ${name} has a newer version.`,
  ] as const;

const loneNode = (name: string) =>
  [
    `${name || 'One node'} knows no other node and has no slots, as after the loss of its nodes.conf`,
    'If it belongs to this cluster, send it CLUSTER MEET with the address of another node. Once it lists the others, send it CLUSTER REPLICATE with the id of a master.',
  ] as const;

const otherMaster = (name: string) =>
  [
    `The sentinels also watch ${name}, which is down`,
    `To judge it, paste only SENTINEL master ${name} and SENTINEL replicas ${name}.`,
  ] as const;

const failoverInProgress = [
  'A failover is under way',
  'Wait a minute, then paste the replies of the sentinels again. Until then, force no failover and do not start a lost master. If it does not end, the sentinels’ logs tell why.',
] as const;

const loneSentinels = [
  'The sentinels do not know each other, and with a quorum of 1 each may promote another replica',
  'Check that each can log in to the master and use its channel __sentinel__:hello, and that no two have the same myid.',
] as const;

const sameMaster = [
  'The texts name more than one master, and do not show whether these are one running server',
  'Change nothing yet. Paste INFO server and INFO replication from each address, with the prompts: run_id tells them apart.',
] as const;

const clientCutOff = (name: string) =>
  [
    `A connection to ${name} failed, although the cluster sees that node as connected`,
    'Behind Docker or NAT, clients are redirected to addresses that they cannot reach: set cluster-announce-ip and cluster-announce-port, or run the client in that network. If the node may have stopped since, paste a new CLUSTER NODES.',
  ] as const;

const noQuorum = (sign: string) =>
  [
    `A sentinel answered ${sign}`,
    'Start or reconnect the missing sentinels, or lower a quorum that is above the majority, but never to 1. SENTINEL sentinels shows which are down.',
  ] as const;

const noGoodReplica = (sign: string) =>
  [
    `A sentinel answered ${sign}`,
    'Paste SENTINEL replicas: it shows the flags, link and priority of each replica.',
  ] as const;

const fullMemory = [
  'Its memory is at maxmemory, and its volatile policy evicts only keys with a TTL',
  'Paste its INFO keyspace. With expires=0, raise maxmemory or choose an allkeys policy.',
] as const;

const container = (name: string) =>
  [
    `A container of pod ${name} is down, and the text does not show whether it is the server, a sentinel or another one`,
    'See kubectl describe pod. When all its containers run, paste new output.',
  ] as const;

const loopback = (name: string) =>
  [
    `Clients are sent to the loopback address ${name}, while others have network addresses`,
    'Use an address that all machines reach: in sentinel monitor, replicaof and replica-announce-ip, or in cluster-announce-ip.',
  ] as const;

const sameReplica = [
  'The texts have replicas by name and by IP address, and do not show which are the same',
  'Paste INFO server and INFO replication of each replica, with its IP address in the prompt: run_id tells them apart.',
] as const;

/** The sign is an error, or the field that shows a pause. */
const refusedWith = (sign: string): string =>
  sign.includes('_') ? `holds back writes (${sign})` : `answers ${sign}`;

const noConnection = (name: string) =>
  [`A connection to ${name} failed`, 'Check that server, then paste new output without the error.'] as const;

function unplacedInfo(sign: string): readonly [shown: string, todo: string] {
  if (sign === '') return ['An INFO cannot be matched to one server', askTitles];
  if (sign.includes(':')) return ['By its INFO, an unnamed replica is not in sync', askTitles];
  return [`By its INFO, an unnamed server ${refusedWith(sign)}`, askInfo];
}

/** What the text shows, without a full stop, and how to learn more. */
export function symptomText({ kind, sign, name }: Symptom): readonly [shown: string, todo: string] {
  if (isHazard(kind)) return hazardTexts[kind](sign, name);
  if (isDisagreement(kind)) return disagreementText({ kind, sign, name });
  switch (kind) {
    case 'clusterDown':
    case 'slotsFailing':
    case 'count':
      return [sign.includes(':') ? `CLUSTER INFO says ${sign}` : `A server answered ${sign}`, askAgain];
    case 'writeRefused':
    case 'error':
      return [`A server answered ${sign}`, sign === 'ERR No such master' ? askMasters : askInfo];
    case 'noQuorum':
      return noQuorum(sign);
    case 'noGoodReplica':
      return noGoodReplica(sign);
    case 'loopback':
      return loopback(name);
    case 'log':
      return [`A log shows “${sign}”`, 'If that is over, paste new output of the servers without the log.'];
    case 'untitledInfo':
    case 'unplacedInfo':
      return unplacedInfo(sign);
    case 'noConnection':
      return noConnection(name);
    case 'clientCutOff':
      return clientCutOff(name);
    case 'suspicion':
      return [
        `${name} runs, but another node does not reach it`,
        'Check its address and its bus port from the other nodes. If the outputs are of different times, paste new ones.',
      ];
    case 'pod':
      return [`Pod ${name} is not ready`, 'See kubectl describe pod, and paste new output of the servers.'];
    case 'otherMaster':
      return otherMaster(name);
    case 'container':
      return container(name);
    case 'fullMemory':
      return fullMemory;
    case 'sameReplica':
      return sameReplica;
    case 'sameMaster':
      return sameMaster;
    case 'lastCopy':
      return [lastCopy({ name, sign }).title, lastCopy({ name, sign }).todo];
    case 'promoted':
      return promoted(name);
    case 'loneNode':
      return loneNode(name);
    case 'failoverInProgress':
      return failoverInProgress;
    case 'loneSentinels':
      return loneSentinels;
    case 'missingMaster':
      return [`The line of the master of ${name} is missing`, 'Paste all of CLUSTER NODES.'];
    case 'missingSelf':
      return ['The line with the flag myself is missing', 'Paste all of CLUSTER NODES.'];
  }
}
