// Anonymizes a pasted deployment: it replaces names, addresses, ids, hosts and zones. The result's model has
// the same shape, and so the same verdicts.
// Boundary: each field is handled explicitly and none is copied blindly, so the compiler flags every new one.
import { isParameter } from '../../engine/index.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import type {
  IgnoredFact,
  OpenSlot,
  Partition,
  Placement,
  Sentinel,
  Server,
  Settings,
  Topology,
} from '../read/index.ts';
import { suggestZonePattern } from '../read/hosts/zones.ts';
import { aliasesOf, numbering } from '../../runs/privacy/aliases.ts';
import type { Aliases } from '../../runs/privacy/aliases.ts';
import { splitNames } from './assumptions.ts';
import type { Answers } from './assumptions.ts';
import { sentinelName } from './members.ts';
import { modelOf } from './model.ts';
import type { Model } from './model.ts';
import { plainRelease } from './releases.ts';

export const HIDDEN = '***';

interface Hiding extends Aliases {
  hostname(hostname: string): string;
  /**
   * Returns a process's anonymized host and zone. They are taken from the model, since a pattern would not
   * find the zones in the new names.
   */
  placement(name: string, own: Placement): Placement;
}

export function hideNames(
  topology: Topology,
  answers: Answers = {},
): { readonly topology: Topology; readonly answers: Answers } {
  const built = modelOf(topology, answers);
  const model = 'why' in built ? null : built;
  const hiding = hidingOf(model?.config.servers ?? []);
  const { deployment, servers, sentinels, watched, settings, clusterState, managed, versionSign } = topology;
  const hidden: Topology = {
    deployment,
    servers: servers.map((server) => hideServer(server, hiding)),
    sentinels: sentinels.map((sentinel, index) => hideSentinel(sentinel, sentinelName(index), hiding)),
    watched: watched && {
      name: 'mymaster',
      master: watched.master && hiding.name(watched.master),
      replicas: watched.replicas,
      quorum: watched.quorum,
      downAfterMs: watched.downAfterMs,
      failoverTimeoutMs: watched.failoverTimeoutMs,
      parallelSyncs: watched.parallelSyncs,
      downForMs: watched.downForMs,
      isReconfiguring: watched.isReconfiguring,
      isUnreached: watched.isUnreached,
      differing: watched.differing && {
        ...watched.differing,
        masters: watched.differing.masters.map((name) => hiding.name(name)),
      },
    },
    ...(topology.isSimulated && { isSimulated: true }),
    ...(topology.watchedNodes && { watchedNodes: topology.watchedNodes.map((name) => hiding.name(name)) }),
    settings: keptSettings(settings, hiding),
    clusterState,
    partition: topology.partition && hidePartition(topology.partition, hiding),
    migrations: topology.migrations?.map(({ from, to, ...rest }) => ({
      ...rest,
      from: from && hiding.name(from),
      to: to && hiding.name(to),
    })),
    symptoms: topology.symptoms.map((symptom) => hideSymptom(symptom, hiding)),
    managed,
    ignored: hideIgnored(topology, hiding),
    ...(topology.areSentinelsHeard !== undefined && { areSentinelsHeard: topology.areSentinelsHeard }),
    ...(topology.earlier && { earlier: topology.earlier }),
    ...(versionSign && { versionSign: { by: versionSign.by, release: plainRelease(versionSign.release) } }),
    ...(topology.unreadFormat !== undefined && { unreadFormat: topology.unreadFormat }),
    ...(topology.sentinelReleases && { sentinelReleases: topology.sentinelReleases.map(plainRelease) }),
    read: topology.read,
    unread: topology.unread.map(({ line, why }) => ({ line, why, text: HIDDEN })),
  };
  return { topology: hidden, answers: model ? hideAnswers(model, hiding, hidden) : {} };
}

function hidingOf(servers: readonly PlacedServer[]): Hiding {
  const aliases = aliasesOf(servers);
  const placed = new Map(servers.map((server) => [server.name, server]));
  return {
    ...aliases,
    hostname: numbering((number) => `name-${number}.example`),
    placement: (name, own) => aliases.place(placed.get(name) ?? own),
  };
}

function hideSymptom({ kind, line, sign, name }: Topology['symptoms'][number], hiding: Hiding) {
  if (kind !== 'lastCopy') return { kind, line, sign, name: name && HIDDEN };
  // Keep these names as aliases, since the findings must know which replicas' links not to repair.
  const replicas = name.split(', ').map((one) => hiding.name(one));
  return { kind, line, sign, name: replicas.join(', ') };
}

/** Hides an address of the form HOST:PORT. */
function hideAddress(address: string, hiding: Hiding): string {
  const colon = address.lastIndexOf(':');
  return `${hiding.ip(address.slice(0, colon))}:${hiding.port(Number(address.slice(colon + 1)))}`;
}

function hideServer(server: Server, hiding: Hiding): Server {
  const { name, id, ip, port, hostname, master, version } = server;
  const hideSlot = ({ other, ...open }: OpenSlot): OpenSlot => ({
    ...open,
    other: /^[\da-f]{40}$/.test(other) ? hiding.id(other) : other === '?' ? other : hiding.name(other),
  });
  return {
    ...hiding.placement(name, server),
    name: hiding.name(name),
    id: id && hiding.id(id),
    ip: ip && hiding.ip(ip),
    port: port && hiding.port(port),
    busPort: null,
    hostname: hostname && hiding.hostname(hostname),
    role: server.role,
    master: master && hiding.name(master),
    slots: server.slots,
    epoch: server.epoch,
    state: server.state,
    ...(server.hasNoAddress && { hasNoAddress: true }),
    ...(server.isMasterForgotten && { isMasterForgotten: true }),
    ...(server.isOnlyRefused && { isOnlyRefused: true }),
    migrating: server.migrating.map(hideSlot),
    importing: server.importing.map(hideSlot),
    offset: server.offset,
    link: server.link,
    ...(server.dials && { dials: hideAddress(server.dials, hiding) }),
    linkDownSeconds: server.linkDownSeconds,
    isPodDown: server.isPodDown,
    settings: keptSettings(server.settings, hiding),
    version: plainRelease(version) || null,
    refusal: server.refusal,
    usage: server.usage,
  };
}

/**
 * Returns the settings that are safe to share. A password is masked but not dropped, since whether one is set
 * decides whether the fix is safe.
 */
function keptSettings(settings: Settings, aliases: Aliases): Settings {
  const tls = settings['tls-replication'];
  return {
    ...aliases.settings(settings, () => HIDDEN),
    ...(tls !== undefined && { 'tls-replication': tls === 'yes' ? 'yes' : 'no' }),
  };
}

const hidePartition = ({ cutOff, isTotal, addresses }: Partition, hiding: Hiding): Partition => ({
  cutOff: cutOff.map((name) => hiding.name(name)),
  isTotal,
  addresses: addresses.map(({ ip, port }) => ({ ip: hiding.ip(ip), port: hiding.port(port), busPort: null })),
});

const hideSentinel = (sentinel: Sentinel, name: string, hiding: Hiding): Sentinel => ({
  ...hiding.placement(name, sentinel),
  ip: sentinel.ip && hiding.ip(sentinel.ip),
  port: sentinel.port && hiding.port(sentinel.port, true),
  isDown: sentinel.isDown,
  quorum: sentinel.quorum,
  downAfterMs: sentinel.downAfterMs,
  sentinelCount: sentinel.sentinelCount,
  abstains: sentinel.abstains,
  missesMaster: sentinel.missesMaster,
});

/**
 * Returns the ignored facts anonymized, plus the settings that anonymizing drops. A field or setting keeps
 * its name only if Redis defines it.
 */
function hideIgnored({ ignored, settings, servers }: Topology, hiding: Hiding): readonly IgnoredFact[] {
  const leftOut = [settings, ...servers.map((server) => server.settings)].flatMap((all) => {
    const kept = keptSettings(all, hiding);
    return Object.keys(all).flatMap((name) => (name in kept ? [] : ({ what: 'setting', name } as const)));
  });
  const other = numbering((number) => `${number}`);
  const nameOf = ({ what, name }: IgnoredFact): string => {
    if (what === 'view') return name;
    if (what === 'server' || what === 'claim') return hiding.name(name);
    if (what === 'setting' || what === 'field') return isParameter(name) ? name : HIDDEN;
    return `${what}-${other(name)}`;
  };
  const hidden = [...ignored, ...leftOut].map((fact) => ({ what: fact.what, name: nameOf(fact) }));
  return [...new Map(hidden.map((fact) => [`${fact.what} ${fact.name}`, fact])).values()];
}

/** Returns the user's answers with anonymized names. Answers that the model has not used are dropped. */
function hideAnswers(
  { assumptions, answers, config, topology }: Model,
  hiding: Hiding,
  hidden: Topology,
): Answers {
  const listed = new Set(topology.servers.map(({ name }) => name));
  // A server that no output lists gets its name from the model, and will get the same one again.
  const nameOf = (name: string): string => (listed.has(name) ? hiding.name(name) : name);
  const values = assumptions.flatMap(({ key, value, input, isAnswered }) => {
    if (!isAnswered || input.type === 'pattern') return [];
    return [[key, input.type === 'servers' ? splitNames(value).map(nameOf).join() : value] as const];
  });
  const places = config.servers.flatMap((server) =>
    (['host', 'zone'] as const)
      .filter((what) => `${what}:${server.name}` in answers)
      .map(
        (what) =>
          [`${what}:${nameOf(server.name)}`, hiding.placement(server.name, server)[what] ?? ''] as const,
      ),
  );
  // The report should still say that the zones come from a pattern, so use one that matches nothing.
  const pattern = assumptions.some(({ key, value }) => key === 'zones' && value !== '') ? HIDDEN : '';
  const isNeeded = pattern !== '' || 'zones' in answers || suggestZonePattern(hidden) !== null;
  return { ...Object.fromEntries([...values, ...places]), ...(isNeeded && { zones: pattern }) };
}
