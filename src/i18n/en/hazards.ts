// English: settings that are not simulated and can stop service. Each text is what is shown, and what to do.

export const noEndpoint = [
  'Clients are redirected to “?”, which is no address',
  'With cluster-preferred-endpoint-type hostname, every node needs a cluster-announce-hostname. Set one on each, or set the type to ip.',
] as const;

export const blockedCommand = (sign: string, name: string) =>
  [
    `A command that others need is renamed or forbidden on ${name} (${sign})`,
    'Allow it, or paste what makes up for it: sentinel.conf with its rename-command or auth-user, masteruser, and ACL LIST.',
  ] as const;

export const badSetting = (sign: string, name: string) =>
  [
    `The setting ${sign}${name && ` of ${name}`} does not fit the other texts`,
    sign.includes('endpoint')
      ? noEndpoint[1]
      : `Compare it with the address and the master of that server. If the file is out of date, paste CONFIG GET ${sign}.`,
  ] as const;

export const loadingReplica = (name: string) =>
  [
    `CLUSTER SHARDS calls ${name} loading, and its master has replicated nothing yet`,
    'Paste INFO replication of each such replica: master_link_status tells. If it is down, check masterauth and the network.',
  ] as const;
