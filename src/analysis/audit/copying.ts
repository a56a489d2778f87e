// What keeps one server from making a full copy of another, as far as the texts show.
// Source: rdb.c and replication.c of 7.0.15, and copies between real versions. Boundary: the script of a fix asks the servers too.
import { FORK, canCopy, canStartOn, isSimulated, nearestVersion, traitsOf } from '../../engine/versions';
import type { Release } from '../../engine/versions';
import type { Server, Topology } from '../topology';
import { releaseIn } from './releases';

/** version: of the snapshot · masterauth: it is empty, and the master has a password · tls: tls-replication differs · memory: maxmemory. */
export type Obstacle = 'version' | 'masterauth' | 'tls' | 'memory';

/** From here on, Valkey has a format of its own. */
const OWN_FORMAT = 900;

/** The table knows the simulated releases. Of the others, any later one counts as unreadable, since each may change the format. */
function canRead(replica: Server, master: Server): boolean {
  const [reader, writer] = [releaseIn(replica.version), releaseIn(master.version)];
  if (!reader || !writer) return true;
  const version = nearestVersion(writer);
  if (isSimulated(writer) && isSimulated(reader))
    return canCopy({ replica: nearestVersion(reader), master: version });
  // R28. The format for older replicas is that of the fork.
  if (isSimulated(writer) && traitsOf({ version }).fallbackRdbFormat !== null) return reader.number >= FORK;
  return readsOwnFormat(reader, writer);
}

/** R27. Whether it accepts the keys that MIGRATE sends, which has no format for older servers. */
export function canRestore(target: Server, source: Server): boolean {
  const [reader, writer] = [releaseIn(target.version), releaseIn(source.version)];
  if (!reader || !writer) return true;
  return isSimulated(writer) && isSimulated(reader)
    ? canStartOn({ reader: nearestVersion(reader), writer: nearestVersion(writer) })
    : readsOwnFormat(reader, writer);
}

function readsOwnFormat(reader: Release, writer: Release): boolean {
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
