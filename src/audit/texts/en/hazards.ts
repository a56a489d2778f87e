// English: settings that are not simulated and can stop service. Each text is what is shown, and what to do.
import type { Hazard } from '../../read/topology';

const noEndpoint = [
  'Clients are redirected to “?”, which is no address',
  'With cluster-preferred-endpoint-type hostname, every node needs a cluster-announce-hostname. Set one on each, or set the type to ip.',
] as const;

const blockedCommand = (sign: string, name: string) =>
  [
    `A command that others need is renamed or forbidden on ${name} (${sign})`,
    'Allow it, or paste what makes up for it: sentinel.conf with its rename-command or auth-user, masteruser, and ACL LIST.',
  ] as const;

const badSetting = (sign: string, name: string) =>
  [
    `The setting ${sign}${name && ` of ${name}`} does not fit the other texts`,
    sign.includes('endpoint')
      ? noEndpoint[1]
      : `Compare it with the address and the master of that server. If the file is out of date, paste CONFIG GET ${sign}.`,
  ] as const;

const loadingReplica = (name: string) =>
  [
    `CLUSTER SHARDS calls ${name} loading, and its master has replicated nothing yet`,
    'Paste INFO replication of each such replica: master_link_status tells. If it is down, check masterauth and the network.',
  ] as const;

type Text = (sign: string, name: string) => readonly [shown: string, todo: string];

export const hazardTexts: Readonly<Record<Hazard, Text>> = {
  noEndpoint: () => noEndpoint,
  blockedCommand,
  blockedFix: blockedCommand,
  badSetting,
  riskySetting: badSetting,
  loadingReplica: (_, name) => loadingReplica(name),
};

export const hazardEffects = {
  blockedCommand: {
    title: 'A blocked command may stop a failover, replication or clients',
    cost: 'If a master is lost, it may stay down until a person acts.',
    rule: 'Sentinels need PING, INFO, SLAVEOF, CONFIG, CLIENT, EXEC and their hello channel; replicas need PSYNC and REPLCONF; cluster clients need CLUSTER.',
  },
  loadingReplica: {
    title: 'A replica may never have synced',
    cost: 'A replica that has never synced does not replace its master.',
    rule: 'A replica with offset 0 is called loading. That is usual only in the first seconds of a cluster.',
  },
  badSetting: {
    title: 'A setting may keep others from reaching a server',
    cost: 'Requests may fail, now or after a failover.',
    rule: 'This setting is not simulated. The other results leave it out.',
  },
};
