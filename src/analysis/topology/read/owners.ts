// Turns each INFO into what it says about its server, the replicas that it lists and the master that it names.
// Boundary: says whose an INFO is only if a title or the other texts tell. Otherwise its server has no address.
import { partsOf, replicasIn } from './info';
import { isIp, sighting, toCount, toPort } from './sighting';
import type { Info, Reference, Sighting } from './sighting';

interface Place {
  readonly host: string;
  readonly port: number;
}

const isLocal = (host: string): boolean => /^(?:127\.|::1$|localhost$)/.test(host);
const isSame = (one: Place, other: Place): boolean => one.host === other.host && one.port === other.port;

export function sightingsIn(infos: readonly Info[], others: readonly Sighting[]): readonly Sighting[] {
  const named = infos.flatMap((info) => [...replicasIn(info), ...masterOf(info)]);
  const isAllLocal = [...named, ...others].every(({ host }) => host === '' || isLocal(host));
  const known = { histories: historiesOf(infos), others, isAllLocal };
  return infos.flatMap((info) => (info.fields.has('role') ? ofServer(info, known) : ofSentinel(info)));
}

/** What the INFOs of one replication history name: a master and its replicas share master_replid. */
interface History {
  readonly masters: Place[];
  replicas: readonly Place[];
}

function historiesOf(infos: readonly Info[]): ReadonlyMap<string, History> {
  const histories = new Map<string, History>();
  for (const info of infos) {
    const id = info.fields.get('master_replid');
    if (id === undefined) continue;
    const history = histories.get(id) ?? { masters: [], replicas: [] };
    if (history.masters.length < MOST_MASTERS) history.masters.push(...masterOf(info));
    if (history.replicas.length === 0) history.replicas = replicasIn(info);
    histories.set(id, history);
  }
  return histories;
}

const MOST_MASTERS = 10;

interface Known {
  readonly histories: ReadonlyMap<string, History>;
  readonly others: readonly Sighting[];
  /** Every address is of this machine. If not, a prompt such as 127.0.0.1:6379> may be anywhere. */
  readonly isAllLocal: boolean;
}

function ofServer(info: Info, known: Known): readonly Sighting[] {
  const { line, fields } = info;
  const isReplica = fields.get('role') !== 'master';
  const [master] = masterOf(info);
  const title = titleOf(info, known);
  const found = isReplica ? placeOfReplica(info, known) : placeOfMaster(info, known);
  const place = title && isIp(title.host) ? title : (found ?? title);
  const runId = fields.get('run_id') ?? markOf(info);
  const own = sighting(line, {
    host: place?.host ?? '',
    port: place?.port ?? toPort(fields.get('tcp_port')) ?? 0,
    hostname: title && !isIp(title.host) ? title.host : null,
    runId,
    role: isReplica ? 'replica' : 'master',
    master: master ?? null,
    offset: toCount(fields.get(isReplica ? 'slave_repl_offset' : 'master_repl_offset')),
    isOwn: true,
  });
  const state = fields.get('master_link_status') === 'down' ? 'unreachable' : 'ok';
  const isListed = !isIp(place?.host ?? '') && isKnownElsewhere(info, known);
  const reference: Reference | null = isListed ? null : (place ?? { runId });
  return [
    ...(isListed ? [] : [own]),
    ...(master ? [sighting(line, { ...master, state })] : []),
    ...replicasIn(info).map((replica) => sighting(line, { ...replica, role: 'replica', master: reference })),
  ];
}

/** Two masters never share a history, so the same one is the same server. Of a replica nothing is known. */
function markOf({ line, fields }: Info): string {
  const history = fields.get('role') === 'master' ? fields.get('master_replid') : undefined;
  return history === undefined ? `line ${line}` : `history ${history}`;
}

function masterOf({ fields }: Info): readonly Place[] {
  const port = toPort(fields.get('master_port'));
  const host = fields.get('master_host') ?? '';
  return port !== null && host !== '' ? [{ host, port }] : [];
}

function titleOf({ owner, fields }: Info, { isAllLocal }: Known): Place | null {
  if (!owner || (isLocal(owner.host) && !isAllLocal)) return null;
  return { host: owner.host, port: owner.port ?? toPort(fields.get('tcp_port')) ?? 6379 };
}

/** Its replicas name it: in an INFO of the same history, or in another text about a replica that it lists. */
function placeOfMaster(info: Info, { histories, others }: Known): Place | null {
  const history = histories.get(info.fields.get('master_replid') ?? '');
  const listed = replicasIn(info);
  const named = history?.masters.find((place) => !listed.some((replica) => isSame(replica, place)));
  if (named) return named;
  const replica = others.find((seen) => seen.master && listed.some((one) => isSame(one, seen)));
  if (replica?.master && 'host' in replica.master) return replica.master;
  // A sentinel's only master has replicas. One without any may be a second master.
  const masters = others.filter(({ role, state }) => role === 'master' && state === 'ok');
  const [first] = masters;
  const isOnly = first !== undefined && masters.every((other) => isSame(first, other));
  return isOnly && listed.length > 0 ? { host: first.host, port: first.port } : null;
}

/** The master of its history lists one replica, so this is it. */
function placeOfReplica({ fields }: Info, { histories }: Known): Place | null {
  const listed = histories.get(fields.get('master_replid') ?? '')?.replicas ?? [];
  return listed.length === 1 && fields.get('master_link_status') !== 'down' ? (listed[0] ?? null) : null;
}

/** Another text lists the server already, by its address. This one would double it. */
function isKnownElsewhere({ fields }: Info, { histories, others }: Known): boolean {
  if (others.some(({ id }) => id !== null)) return true;
  if (fields.get('role') === 'master' || fields.get('master_link_status') === 'down') return false;
  const history = histories.get(fields.get('master_replid') ?? '');
  return (history?.replicas.length ?? 0) > 0 || others.some(({ role }) => role === 'replica');
}

const ofSentinel = ({ line, fields }: Info): readonly Sighting[] =>
  [...fields].flatMap(([name, value]) => {
    if (!/^master\d+$/.test(name)) return [];
    const parts = partsOf(value);
    const address = parts.get('address') ?? '';
    const colon = address.lastIndexOf(':');
    const port = toPort(address.slice(colon + 1));
    const state = parts.get('status') === 'odown' ? 'fail' : parts.get('status') === 'sdown' ? 'fail?' : 'ok';
    return port === null
      ? []
      : [sighting(line, { host: address.slice(0, colon), port, role: 'master', state })];
  });
