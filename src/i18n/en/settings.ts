// What each setting of a transcript's first line means, in English: for the editor, and for docs/reference/settings.md.
import type { Setting } from '../texts/pages/editor.ts';
import { distributions } from './slotless/labels.ts';

const keyChoices = Object.entries(distributions).map(([name, text]) => `\`${name}\` (${text})`);

/** The meaning of each setting, as Markdown. */
export const settings: Readonly<Record<Setting, string>> = {
  version: 'the version of every server and sentinel that has none of its own',
  masters: 'number of masters',
  replicas: 'replicas of each master',
  zones: 'number of zones (`z1`, `z2` …) over which servers and sentinels are spread; 0: none',
  'repl-ping-replica-period': 'how often a master pings its replicas',
  'command-time': 'processor time that every command takes',
  'elements-per-ms': 'how many elements a slow command handles in a millisecond',
  ip: 'the address of all servers and sentinels',
  port: 'the port of n1; the other servers take the ports after it',
  'start-time': 'Unix time at the start of the run',
  formed: 'with `no`, the nodes have not met and have no slots',
  spares: 'further empty nodes that have not joined the cluster',
  'cluster-node-timeout': 'how long a node may be silent before others suspect it',
  'cluster-replica-validity-factor':
    'a replica whose data is older than about this many node timeouts does not take over; 0: no limit',
  'cluster-require-full-coverage': 'whether the whole cluster stops when a slot has no working master',
  'config-epochs': 'config epochs at the start: as redis-cli assigns them, or all zero',
  sentinels: 'number of sentinels',
  quorum: 'how many sentinels must agree that the master is down',
  'down-after-milliseconds': 'how long a server may be silent before a sentinel calls it down',
  'failover-timeout': 'time limit for the steps of a failover; a retry waits twice as long',
  'parallel-syncs': 'how many replicas are switched to the new master at once',
  latency: 'one-way delay of every link',
  jitter: 'each TCP segment is delayed by a further random time, up to this',
  loss: 'share of segments that are lost; TCP sends them again, so they arrive late',
  duplicate: 'share of segments that arrive twice; TCP discards the copy',
  'clients-nearby': 'with `yes`, these settings do not apply to [real clients](../clients.md)',
  rate: 'requests a second of the workload; 0: no workload',
  keys: 'number of keys that the workload uses',
  preload:
    'how many of these keys exist at time 0, in memory and on the disks that save; at most 1,000,000 with all copies',
  reads: 'share of its requests that are reads',
  'value-size':
    'bytes to which written and preloaded values are padded; at most 300 MB in all `keys`, and 100 MB a second',
  distribution: `how it chooses keys: ${keyChoices.join(', ')}`,
  'key-names':
    'how they are named: `app` (user:1), or `background` (bg:647691) as in the playground; the slots are the same',
  'read-from': 'the servers that clients read from',
  connections:
    "size of the workload's pool for each server, with one request on each connection; 0: one pipelined connection",
  'pool-timeout': 'how long a request waits for a free connection before it fails',
  'client-timeout': 'how long a client waits for a reply',
  'client-retry': 'whether the workload sends a request again after an error, until its timeout',
  'client-discovery':
    'with fixed, the workload keeps its first address despite sentinels, and only MOVED corrects its slot table',
  app: 'the job of the workload: a cache in front of a database, or orders',
  'order-lists': 'whether orders go to a list on each master, or all to one list',
  'cache-ttl': 'the time to live of a cached key',
  'database-rate': 'how many queries a second the database behind the cache answers',
  'database-timeout': 'how long the application waits for its database',
  'slot-table': 'in a cluster: whether a new client knows the owners of the slots',
};
