// Replicas that hold the last copy of the data: their link is down, and their master runs without it. A full sync would delete it.
// Boundary: only by the INFO of both servers, with its keyspace section.
import { keysIn } from './memory';
import { toCount } from './sighting';
import type { Info } from './sighting';
import type { Server, Symptom, Topology } from '../topology';

/** The master may have been asked this much later than its replica. */
const SLACK_SECONDS = 60;

const promotions = {
  sentinel: 'SENTINEL FAILOVER',
  cluster: 'CLUSTER FAILOVER FORCE',
  replication: 'REPLICAOF NO ONE',
} as const;

/** One symptom names them all. Its sign is the command that promotes one. */
export function lastCopiesIn(
  { deployment, servers, watched }: Pick<Topology, 'deployment' | 'servers' | 'watched'>,
  infos: ReadonlyMap<Info, number>,
): readonly Symptom[] {
  const own = new Map<string | null | undefined, Info>();
  for (const [info, index] of infos) {
    const name = servers[index]?.name;
    const known = own.get(name);
    const fields = new Map([...(known?.fields ?? []), ...info.fields]);
    own.set(name, { ...known, ...info, fields });
  }
  const runs = ({ state, role }: Server): boolean =>
    role === 'master' && (state === 'ok' || watched?.isUnreached === true);
  const masters = new Map(servers.filter(runs).map(({ name }) => [name, own.get(name)]));
  const holders = servers.filter((server) => {
    const [copy, source] = [own.get(server.name), masters.get(server.master ?? '')];
    return server.link === 'down' && copy && source && hasLostData(source, copy, server);
  });
  if (holders.length === 0) return [];
  const line = own.get(holders[0]?.name)?.line ?? 1;
  const name = holders.map((one) => one.name).join(', ');
  return [{ kind: 'lastCopy', line, sign: promotions[deployment], name }];
}

function hasLostData(master: Info, replica: Info, { linkDownSeconds }: Server): boolean {
  const [left, held] = [keysIn(master), keysIn(replica)];
  if (left === null || !held || master.fields.get('loading') === '1') return false;
  if (left === 0) return true;
  const uptime = toCount(master.fields.get('uptime_in_seconds')) ?? Infinity;
  const downFor = linkDownSeconds ?? -1;
  const hasRestarted = downFor >= 0 && uptime <= downFor + SLACK_SECONDS;
  const history = replica.fields.get('master_replid');
  const isKnown = ['master_replid', 'master_replid2'].some((name) => master.fields.get(name) === history);
  return hasRestarted && !isKnown && 2 * left < held;
}
