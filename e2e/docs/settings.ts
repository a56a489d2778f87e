// The settings and `server` lines of docs/reference/settings.md. Source: defaults and ranges come from engine/config.ts.
import { allowed, configFields, fieldsIn } from '../../src/engine/config.ts';
import type { PlacedServer } from '../../src/engine/servers.ts';
import type { Setting as Name } from '../../src/i18n/texts/pages/editor.ts';
import { settings as meanings } from '../../src/i18n/en/settings.ts';
import { catalogue } from '../../src/i18n/en/index.ts';
import { printDefault } from '../../src/runs/transcript/world.ts';
import { code, entries, table } from './markdown.ts';
import type { Regions } from './markdown.ts';

const topics = ['servers', 'cluster', 'sentinel', 'network', 'clients'] as const;
type Description = readonly [topic: (typeof topics)[number], unit?: 'ms' | 's'];

const descriptions: Readonly<Record<Name, Description>> = {
  version: ['servers'],
  masters: ['servers'],
  replicas: ['servers'],
  zones: ['servers'],
  'repl-ping-replica-period': ['servers', 's'],
  'command-time': ['servers'],
  'elements-per-ms': ['servers'],
  ip: ['servers'],
  port: ['servers'],
  'start-time': ['servers', 's'],
  formed: ['cluster'],
  spares: ['cluster'],
  'cluster-node-timeout': ['cluster', 'ms'],
  'cluster-replica-validity-factor': ['cluster'],
  'cluster-require-full-coverage': ['cluster'],
  'config-epochs': ['cluster'],
  sentinels: ['sentinel'],
  quorum: ['sentinel'],
  'down-after-milliseconds': ['sentinel', 'ms'],
  'failover-timeout': ['sentinel', 'ms'],
  'parallel-syncs': ['sentinel'],
  latency: ['network'],
  jitter: ['network'],
  loss: ['network'],
  duplicate: ['network'],
  'clients-nearby': ['network'],
  rate: ['clients'],
  keys: ['clients'],
  preload: ['clients'],
  reads: ['clients'],
  'value-size': ['clients'],
  distribution: ['clients'],
  'key-names': ['clients'],
  'read-from': ['clients'],
  connections: ['clients'],
  'pool-timeout': ['clients'],
  'client-timeout': ['clients'],
  'client-retry': ['clients'],
  'client-discovery': ['clients'],
  app: ['clients'],
  'cache-ttl': ['clients'],
  'database-rate': ['clients'],
  'database-timeout': ['clients'],
  'order-lists': ['clients'],
  'slot-table': ['clients'],
};

/** One row, or one for each deployment if they differ. */
function rowsOf(name: Name, [, unit]: Description): string[][] {
  const row = (title: string, field: (typeof configFields)[Name]) => [
    title,
    unit ? `${meanings[name]}, in ${unit}` : meanings[name],
    code(printDefault(field)),
    allowed(field),
  ];
  const deployments = Object.keys(catalogue.slotless.labels.deployments);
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

const serverFields: Readonly<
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
  serverLine: table(['part', 'meaning', 'default'], Object.values(serverFields)),
};
