// What keeps one server from making a full copy of another, as far as the texts show.
// Source: rdb.c and replication.c of 7.0.15, and copies between real versions. Boundary: the script of a fix asks the servers too.
import {
  FORK,
  canCopy,
  canStartOn,
  isSimulated,
  nearestVersion,
  parseRelease,
  traitsOf,
} from '../../engine/versions';
import type { Release } from '../../engine/versions';
import type { Server, Topology } from '../read';
import { releaseIn } from './releases';

/**
 * version: of the snapshot · unknownVersion: the same may hold, since the versions differ and one of the two is not known ·
 * masterauth: it is empty, and the master has a password · tls: tls-replication differs · memory: maxmemory.
 */
const obstacles = ['version', 'unknownVersion', 'masterauth', 'tls', 'memory'] as const;
export type Obstacle = (typeof obstacles)[number];

/** Of a model. */
interface Known {
  readonly topology: Topology;
  readonly assumptions: readonly {
    readonly key: string;
    readonly value: string;
    readonly names: readonly string[];
    readonly isAnswered: boolean;
  }[];
}

/** By its own text, or by the answer about the servers without one. */
function releaseOf({ assumptions }: Known, { name, version }: Server): Release | null {
  const own = assumptions.find(({ key, names }) => key === 'master-version' && names.includes(name));
  const answer = (own ? [own] : assumptions.filter(({ key }) => key === 'version')).find(
    (one) => one.isAnswered,
  );
  return releaseIn(version) ?? (answer ? parseRelease(answer.value) : null);
}

const found = new WeakMap<Topology, readonly Release[]>();

/** Each once. A plan asks for them at every step. */
function releasesIn(known: Known): readonly Release[] {
  const { topology } = known;
  const told = found.get(topology) ?? distinct(topology.servers.map(({ version }) => releaseIn(version)));
  found.set(topology, told);
  const answers = known.assumptions.filter(
    ({ key, isAnswered }) => isAnswered && (key === 'version' || key === 'master-version'),
  );
  const isOpen = topology.servers.some(({ version }) => version === null);
  return distinct([...told, ...(isOpen ? answers.map(({ value }) => parseRelease(value)) : [])]);
}

const distinct = (all: readonly (Release | null)[]): readonly Release[] => [
  ...new Map(all.flatMap((one) => (one ? [[`${one.product} ${one.number}`, one] as const] : []))).values(),
];

/** As half way through an upgrade. */
export const isMixed = (known: Known): boolean => releasesIn(known).length > 1;

/** From here on, Valkey has a format of its own. */
const OWN_FORMAT = 900;

/** The table knows the simulated releases. Of the others, any later one counts as unreadable, since each may change the format. */
function canRead(reader: Release, writer: Release): boolean {
  const version = nearestVersion(writer);
  if (isSimulated(writer) && isSimulated(reader))
    return canCopy({ replica: nearestVersion(reader), master: version });
  // R28. The format for older replicas is that of the fork.
  if (isSimulated(writer) && traitsOf({ version }).fallbackRdbFormat !== null) return reader.number >= FORK;
  return readsOwnFormat(reader, writer);
}

/** R27. Whether it accepts the keys that MIGRATE sends, which has no format for older servers. */
export function canRestore(known: Known, target: Server, source: Server): boolean {
  const reader = releaseOf(known, target);
  const writer = releaseOf(known, source);
  if (!reader || !writer) return true;
  return isSimulated(writer) && isSimulated(reader)
    ? canStartOn({ reader: nearestVersion(reader), writer: nearestVersion(writer) })
    : readsOwnFormat(reader, writer);
}

/** A1. False for a release that the table does not know. */
export function lacksAtomicMigration(known: Known, server: Server): boolean {
  const release = releaseOf(known, server);
  if (!release || !isSimulated(release)) return false;
  return traitsOf({ version: nearestVersion(release) }).migrationStarter === null;
}

function readsOwnFormat(reader: Release, writer: Release): boolean {
  if (reader.product === writer.product) return reader.number >= writer.number;
  return writer.product === 'Redis'
    ? writer.number <= FORK
    : reader.number >= FORK && writer.number < OWN_FORMAT;
}

/** A server whose version is not known may have any of those that the others have. */
function versionObstacle(known: Known, replica: Server, master: Server): Obstacle | null {
  const reader = releaseOf(known, replica);
  const writer = releaseOf(known, master);
  if (reader && writer) return canRead(reader, writer) ? null : 'version';
  const all = releasesIn(known);
  const reads = (one: Release): boolean => (writer ? [writer] : all).every((other) => canRead(one, other));
  return (reader ? [reader] : all).every(reads) ? null : 'unknownVersion';
}

export const isAboutVersion = (obstacle: Obstacle): obstacle is 'version' | 'unknownVersion' =>
  obstacle === 'version' || obstacle === 'unknownVersion';

export function obstaclesOf(known: Known, replica: Server, master: Server): readonly Obstacle[] {
  const { settings } = known.topology;
  const version = versionObstacle(known, replica, master);
  const of = (server: Server, name: string): string | undefined => server.settings[name] ?? settings[name];
  const password = of(master, 'requirepass') ?? of(replica, 'requirepass');
  const tls = new Set([replica, master].flatMap((server) => of(server, 'tls-replication') ?? []));
  const limitOf = (server: Server): number => Number(of(server, 'maxmemory')) || Infinity;
  const holds: Readonly<Record<Obstacle, boolean>> = {
    version: version === 'version',
    unknownVersion: version === 'unknownVersion',
    masterauth: Boolean(password) && of(replica, 'masterauth') === '',
    tls: tls.size > 1,
    // A cache is always about full, and so is a replica with the same limit.
    memory: limitOf(replica) < Math.min(limitOf(master), master.usage?.memory ?? 0),
  };
  return obstacles.filter((obstacle) => holds[obstacle]);
}
