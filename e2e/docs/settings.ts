// The settings and `server` lines of docs/reference/settings.md. Source: defaults and ranges come from engine/config.ts.
import { allowed, configFields, fieldsIn } from '../../src/engine/config';
import type { Config } from '../../src/engine/config';
import type { PlacedServer } from '../../src/engine/servers';
import { labels } from '../../src/i18n/en/slotless/labels';
import { printPercent, printTime } from '../../src/runs/transcript/quantities';
import { code, entries, table } from './markdown';
import type { Regions } from './markdown';

type Name = Exclude<keyof Config, 'deployment' | 'lab' | 'masterName' | 'parameters' | 'servers'>;
const topics = ['servers', 'cluster', 'sentinel', 'network', 'clients'] as const;
type Description = readonly [topic: (typeof topics)[number], meaning: string, unit?: 'ms' | 's'];

const distributions = entries(labels.distributions).map(([name, text]) => `${code(name)} (${text})`);

const descriptions: Readonly<Record<Name, Description>> = {
  version: ['servers', 'the version of every server and sentinel that has none of its own'],
  masters: ['servers', 'number of masters'],
  replicas: ['servers', 'replicas of each master'],
  zones: ['servers', 'number of zones (`z1`, `z2` …) over which servers and sentinels are spread; 0: none'],
  'repl-ping-replica-period': ['servers', 'how often a master pings its replicas', 's'],
  'command-time': ['servers', 'processor time that every command takes'],
  'elements-per-ms': ['servers', 'how many elements a slow command handles in a millisecond'],
  ip: ['servers', 'the address of all servers and sentinels'],
  port: ['servers', 'the port of n1; the other servers take the ports after it'],
  'start-time': ['servers', 'Unix time at the start of the run', 's'],
  formed: ['cluster', 'with `no`, the nodes have not met and have no slots'],
  spares: ['cluster', 'further empty nodes that have not joined the cluster'],
  'cluster-node-timeout': ['cluster', 'how long a node may be silent before others suspect it', 'ms'],
  'cluster-replica-validity-factor': [
    'cluster',
    'a replica whose data is older than about this many node timeouts does not take over; 0: no limit',
  ],
  'cluster-require-full-coverage': [
    'cluster',
    'whether the whole cluster stops when a slot has no working master',
  ],
  'config-epochs': ['cluster', 'config epochs at the start: as redis-cli assigns them, or all zero'],
  sentinels: ['sentinel', 'number of sentinels'],
  quorum: ['sentinel', 'how many sentinels must agree that the master is down'],
  'down-after-milliseconds': [
    'sentinel',
    'how long a server may be silent before a sentinel calls it down',
    'ms',
  ],
  'failover-timeout': [
    'sentinel',
    'time limit for the steps of a failover; a retry waits twice as long',
    'ms',
  ],
  'parallel-syncs': ['sentinel', 'how many replicas are switched to the new master at once'],
  latency: ['network', 'one-way delay of every link'],
  jitter: ['network', 'each TCP segment is delayed by a further random time, up to this'],
  loss: ['network', 'share of segments that are lost; TCP sends them again, so they arrive late'],
  duplicate: ['network', 'share of segments that arrive twice; TCP discards the copy'],
  'clients-nearby': ['network', 'with `yes`, these settings do not apply to [real clients](../clients.md)'],
  rate: ['clients', 'requests a second of the workload; 0: no workload'],
  keys: ['clients', 'number of keys that the workload uses'],
  preload: [
    'clients',
    'how many of these keys exist at time 0, in memory and on the disks that save; at most 1,000,000 with all copies',
  ],
  reads: ['clients', 'share of its requests that are reads'],
  'value-size': [
    'clients',
    'bytes to which written and preloaded values are padded; at most 300 MB in all `keys`, and 100 MB a second',
  ],
  distribution: ['clients', `how it chooses keys: ${distributions.join(', ')}`],
  'read-from': ['clients', 'the servers that clients read from'],
  connections: [
    'clients',
    "size of the workload's pool for each server, with one request on each connection; 0: one pipelined connection",
  ],
  'pool-timeout': ['clients', 'how long a request waits for a free connection before it fails'],
  'client-timeout': ['clients', 'how long a client waits for a reply'],
  'slot-table': ['clients', 'in a cluster: whether a new client knows the owners of the slots'],
};

function defaultOf(field: (typeof configFields)[Name]): string {
  const { preset } = field;
  if (typeof preset === 'boolean') return preset ? 'yes' : 'no';
  if (field.kind === 'fraction') return printPercent(Number(preset));
  return field.kind === 'integer' && field.unit ? printTime(Number(preset)) : String(preset);
}

/** One row, or one for each deployment if they differ. */
function rowsOf(name: Name, [, meaning, unit]: Description): string[][] {
  const row = (title: string, field: (typeof configFields)[Name]) => [
    title,
    unit ? `${meaning}, in ${unit}` : meaning,
    code(defaultOf(field)),
    allowed(field),
  ];
  const deployments = Object.keys(labels.deployments);
  return deployments.every((deployment) => fieldsIn(deployment)[name] === configFields[name])
    ? [row(code(name), configFields[name])]
    : deployments.map((deployment) => row(`${code(name)} (${deployment})`, fieldsIn(deployment)[name]));
}

const tableOf = (topic: string): string =>
  table(
    ['setting', 'meaning', 'default', 'range'],
    entries(descriptions).flatMap(([name, description]) =>
      description[0] === topic ? rowsOf(name, description) : [],
    ),
  );

const serverParts: Readonly<
  Record<keyof PlacedServer, readonly [part: string, meaning: string, preset: string]>
> = {
  name: [
    '`NAME`',
    'up to 40 letters, digits, `_`, `.` and `-`; not the name of a client or a zone, such as `c1` or `z1`',
    'required',
  ],
  ip: ['`IP`', 'IPv4, or IPv6 in brackets', 'the setting `ip`'],
  port: ['`PORT`', '1 to 65535', 'the setting `port`, plus 1 for each line before'],
  bus: ['`bus=`', 'the port of the cluster bus', 'its port plus 10000'],
  master: [
    '`master=`',
    'the server that it replicates; in a cluster, that must be a master',
    'it is a master',
  ],
  slots: ['`slots=`', 'the slots of a cluster master, such as `0-5460,5462`', 'none'],
  epoch: ['`epoch=`', 'the config epoch of a cluster master', 'its position in the list, from 1'],
  host: ['`host=`', 'its machine, for the picture and for [verdicts](../your-cluster.md)', 'its IP address'],
  zone: ['`zone=`', 'its zone; actions refer to `zone=a` as `zone-a`', 'none'],
  version: ['`version=`', 'its version', 'the setting `version`'],
  unlinked: [
    '`unlinked=`',
    'the seconds for which a replica has been without its master at the start, or `never` if it has not synced yet. It connects as soon as it can.',
    'it is in sync',
  ],
  full: [
    '`full=`',
    'a `maxmemory` in bytes that earlier data has used up. That data has no keys, and is never freed.',
    'it is empty',
  ],
  parameters: [
    'any other name',
    'a [directive](#directives-of-redisconf) for this server only',
    'as in the first line',
  ],
};

export const settings: Regions = {
  ...Object.fromEntries(topics.map((topic) => [topic, tableOf(topic)])),
  serverLine: table(['part', 'meaning', 'default'], Object.values(serverParts)),
};
