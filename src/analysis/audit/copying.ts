// What keeps one server from making a full copy of another, as far as the texts show.
// Source: rdb.c and replication.c of 7.0.15, and copies between real versions. Boundary: the script of a fix asks the servers too.
import type { Server, Topology } from '../topology';

/** version: of the snapshot · masterauth: it is empty, and the master has a password · tls: tls-replication differs · memory: maxmemory. */
export type Obstacle = 'version' | 'masterauth' | 'tls' | 'memory';

/** Valkey has the snapshots of Redis 7.2 up to its version 9, and reads none of a later Redis. */
const FORK = 702;
const OWN_FORMAT = 900;

function releaseOf(version: string | null) {
  const [, product, major, minor] = /^(Redis|Valkey) (\d+)\.(\d+)/.exec(version ?? '') ?? [];
  return product ? { product, number: 100 * Number(major) + Number(minor) } : null;
}

/** Any later release counts as unreadable, since each may change the format. */
function canRead(replica: Server, master: Server): boolean {
  const [reader, writer] = [releaseOf(replica.version), releaseOf(master.version)];
  if (!reader || !writer) return true;
  if (reader.product === writer.product) return reader.number >= writer.number;
  return writer.product === 'Redis'
    ? writer.number <= FORK
    : reader.number >= FORK && writer.number < OWN_FORMAT;
}

export function obstaclesOf({ settings }: Topology, replica: Server, master: Server): readonly Obstacle[] {
  const of = (server: Server, name: string): string | undefined => server.settings[name] ?? settings[name];
  const password = of(master, 'requirepass') ?? of(replica, 'requirepass');
  const tls = new Set([replica, master].flatMap((server) => of(server, 'tls-replication') ?? []));
  const limitOf = (server: Server): number => Number(of(server, 'maxmemory')) || Infinity;
  const holds: Readonly<Record<Obstacle, boolean>> = {
    version: !canRead(replica, master),
    masterauth: Boolean(password) && of(replica, 'masterauth') === '',
    tls: tls.size > 1,
    // A cache is always about full, and so is a replica with the same limit.
    memory: limitOf(replica) < Math.min(limitOf(master), master.usage?.memory ?? 0),
  };
  return (['version', 'masterauth', 'tls', 'memory'] as const).filter((obstacle) => holds[obstacle]);
}
