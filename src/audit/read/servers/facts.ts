// Assigns the settings, versions and zones from INFO, CONFIG GET and redis.conf to the servers that they
// belong to.
// Boundary: it adds no server. Settings whose server is unknown apply to all servers, and other such facts
// are ignored.
import type { Locate } from './directory';
import { factsIn, isOfMaster, isOfSentinel, unusedFields } from '../parsers/infoFacts';
import type { OwnFacts } from '../parsers/infoFacts';
import type { Merged } from './merge';
import { markOf } from './owners';
import type { Recalled } from '../pastes/recalled';
import { allOf, toPort } from '../sighting';
import type { Scanned, Info, Owner, Sighting } from '../sighting';
import type { IgnoredFact, Settings } from '../topology';
import { listedMaster, namedMaster } from '../cluster/untitled';

export interface ServerFacts {
  /** Finds the server of a prompt, also where only the other outputs under the same prompt identify it. */
  readonly ofOwner: Locate;
  /** The facts about each server, in the order of the servers. */
  readonly own: readonly OwnFacts[];
  /** The settings whose server is unknown, which apply to all. */
  readonly shared: Settings;
  /** The index of the server that printed each INFO, where that is known. */
  readonly infos: ReadonlyMap<Info, number>;
  readonly ignored: readonly IgnoredFact[];
  /** The numbers of the lines that give a setting another value than an earlier line. */
  readonly contrary: readonly number[];
}

export function serverFactsOf(
  found: readonly Scanned[],
  merged: Merged,
  locate: Locate,
  recalled: readonly Recalled[],
): ServerFacts {
  const infos = allOf(found, 'info').map(({ info }) => info);
  const { ofInfo, ofOwner } = serversOf(infos, merged, locate);
  const downFor = new Map(
    merged.sightings.flatMap(({ seen, index }) => (seen.linkDownMs ? [[index, seen.linkDownMs / 1000]] : [])),
  );
  const own = merged.servers.map(({ settings, zone, link }, index): OwnFacts => {
    return { settings, zone, link, linkDownSeconds: downFor.get(index) ?? null, version: null };
  });
  const shared = new Map<string, string>();
  const ignored = new Set<string>();
  let version: string | null = null;
  for (const name of infos.filter(isOfSentinel).flatMap((info) => unusedFields(info, 'sentinel')))
    ignored.add(name);
  for (const info of infos.filter((one) => !isOfSentinel(one))) {
    const facts = factsIn(info);
    const index = ofInfo.get(info) ?? -1;
    const known = own[index];
    for (const name of unusedFields(info, known ? 'server' : 'unknown')) ignored.add(name);
    version ??= facts.version;
    if (known) own[index] = joinFacts(known, facts);
    else
      for (const [name, value] of Object.entries(facts.settings))
        if (name !== 'replica-priority') shared.set(name, value);
  }
  const { printed, contrary } = printedSettings(found, ofOwner);
  const older = new Map<number | undefined, Settings>();
  for (const { place, settings } of recalled)
    older.set(locate(place), { ...older.get(locate(place)), ...settings });
  return {
    own: own.map((facts, index) => ({
      ...facts,
      version: facts.version ?? (own.some((other) => other.version !== null) ? null : version),
      // A file may be older than what the running server says.
      settings: {
        ...printed.get(`file ${index}`),
        ...older.get(index),
        ...facts.settings,
        ...printed.get(`reply ${index}`),
      },
    })),
    shared: { ...printed.get('file all'), ...Object.fromEntries(shared), ...printed.get('reply all') },
    ignored: [...ignored].map((name) => ({ what: 'field', name })),
    contrary,
    infos: ofInfo,
    ofOwner,
  };
}

const joinFacts = (known: OwnFacts, seen: OwnFacts): OwnFacts => ({
  settings: { ...known.settings, ...seen.settings },
  version: seen.version ?? known.version,
  zone: seen.zone ?? known.zone,
  link: seen.link ?? known.link,
  linkDownSeconds: seen.link ? seen.linkDownSeconds : known.linkDownSeconds,
});

/**
 * Groups the pasted settings under keys such as `file 2` or `reply all`: their origin, and the index of their
 * server if it is known. Also returns the lines that contradict earlier ones.
 */
function printedSettings(found: readonly Scanned[], locate: Locate) {
  const printed = new Map<string, Record<string, string>>();
  const contrary: number[] = [];
  for (const { line, owner, settings, isFile } of allOf(found, 'settings')) {
    const key = `${isFile ? 'file' : 'reply'} ${locate(owner) ?? 'all'}`;
    const known = printed.get(key) ?? {};
    const differs = ([name, value]: readonly [string, string]) =>
      Object.hasOwn(known, name) && known[name] !== value;
    if (Object.entries(settings).some(differs)) contrary.push(line);
    printed.set(key, Object.assign(known, settings));
  }
  return { printed, contrary };
}

const promptOf = (owner: Owner | null): string => (owner ? `${owner.host} ${owner.port}` : '');

function serversOf(infos: readonly Info[], merged: Merged, locate: Locate) {
  const ofInfo = new Map<Info, number>();
  // A `myself` line or an INFO shows which server a prompt such as 127.0.0.1:6379> belongs to. It is null if
  // several do.
  const behind = new Map<string, number | null>();
  const note = (owner: Owner | null, index: number | null): void => {
    const earlier = behind.get(promptOf(owner));
    behind.set(promptOf(owner), earlier === undefined || earlier === index ? index : null);
  };
  for (const { seen, index } of merged.sightings)
    if (seen.isOwn && seen.id !== null) note(seen.askedAs, index);
  const ofServers = infos.filter((info) => !isOfSentinel(info));
  for (const info of ofServers) {
    const asked = behind.get(promptOf(info.owner)) ?? -1;
    const isAsked = ofServers.length === 1 || !info.fields.has('role');
    const index =
      merged.find({ runId: markOf(info) }) ??
      locate(info.owner ?? portIn(info)) ??
      (isAsked && info.fields.has('role') && fits(info, merged.servers[asked], merged) ? asked : undefined);
    if (index !== undefined) ofInfo.set(info, index);
    if (info.fields.has('role')) note(info.owner, index ?? null);
  }
  for (const info of ofServers) {
    const asked = behind.get(promptOf(info.owner)) ?? null;
    if (!ofInfo.has(info) && !info.fields.has('role') && asked !== null) ofInfo.set(info, asked);
  }
  for (const [info, index] of alikeReplicas(ofServers, ofInfo, merged.servers)) ofInfo.set(info, index);
  const ofOwner: Locate = (owner) =>
    locate(owner) ?? (owner ? (behind.get(promptOf(owner)) ?? undefined) : undefined);
  return { ofInfo, ofOwner };
}

/** Returns the port as the only clue to the server of an INFO that has no role, such as INFO server. */
function portIn({ fields }: Info): Owner | null {
  const port = fields.has('role') ? null : toPort(fields.get('tcp_port'));
  return port === null ? null : { host: 'localhost', port };
}

function hasOtherMaster(info: Info, server: Sighting | undefined, merged: Merged): boolean {
  const named = namedMaster(info, merged);
  const listed = listedMaster(server, merged);
  return named !== undefined && listed !== undefined && named !== listed;
}

const fits = (info: Info, server: Sighting | undefined, merged: Merged): boolean =>
  server !== undefined &&
  !hasOtherMaster(info, server, merged) &&
  isOfMaster(info) === (server.role === 'master') &&
  (info.fields.get('tcp_port') ?? String(server.port)) === String(server.port);

/**
 * Pairs the remaining untitled INFOs with the remaining replicas in any order, if there are equally many and
 * all INFOs say the same.
 */
function alikeReplicas(
  infos: readonly Info[],
  placed: ReadonlyMap<Info, number>,
  servers: readonly Sighting[],
) {
  const taken = new Set(placed.values());
  const left = infos.filter((info) => !placed.has(info) && info.fields.has('role') && !isOfMaster(info));
  const free = servers.flatMap(({ role }, index) => (role === 'replica' && !taken.has(index) ? [index] : []));
  const isAlike = new Set(left.map((info) => JSON.stringify(factsIn(info)))).size === 1;
  return isAlike && left.length === free.length ? left.map((info, i) => [info, free[i] ?? -1] as const) : [];
}
