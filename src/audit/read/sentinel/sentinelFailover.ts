// The sentinel that leads a failover lists the old master until all replicas are reconfigured, and gives clients the new one.
// Source: sentinel.c 7.0.15, sentinelGetCurrentMasterAddress. Boundary: findings in, findings out.
import { allOf } from '../sighting';
import type { Scanned, HostAndPort, Sighting } from '../sighting';
import type { Symptom } from '../topology';

type Watch = Extract<Scanned, { type: 'watched' }>;

const isAt = (one: Sighting['master'], place: HostAndPort | null): boolean =>
  one !== null && 'host' in one && one.host === place?.host && one.port === place.port;

const isOf = (seen: Sighting, { watched, master }: Watch): boolean =>
  seen.group === null ? isAt(seen.master, master) : seen.group === watched.name;

/** The replies as they will be after +switch-master, where a running replica has been promoted. */
export function withPromotedMasters(found: readonly Scanned[]): readonly Scanned[] {
  let all = found;
  for (const watch of allOf(found, 'watched')) {
    if (watch.failoverState !== 'reconf_slaves' && watch.failoverState !== 'update_config') continue;
    const promoted = allOf(all, 'server').find(
      ({ seen }) => seen.failoverFlag === 'promoted' && seen.state === 'ok' && isOf(seen, watch),
    );
    if (promoted) all = all.map((one) => switched(one, watch, promoted.seen));
  }
  return all;
}

function switched(one: Scanned, leader: Watch, { host, port }: HostAndPort): Scanned {
  const master = { host, port };
  if (one.type === 'watched') {
    const isOld = one.watched.name === leader.watched.name && isAt(one.master, leader.master);
    return isOld && (one.epoch ?? 0) <= (leader.epoch ?? 0)
      ? {
          ...one,
          watched: { ...one.watched, isReconfiguring: true },
          master,
          downForMs: null,
          reportsReplica: false,
          failoverState: undefined,
        }
      : one;
  }
  if (one.type !== 'server' || one.seen.isOwn || one.seen.role === null) return one;
  const { seen } = one;
  if (isAt(seen, master))
    return { ...one, seen: { ...seen, role: 'master', master: null, link: null, linkDownMs: undefined } };
  const isAttaching =
    seen.failoverFlag === 'attaching'
      ? isOf(seen, leader) || isAt(seen.master, master)
      : isAt(seen, leader.master) || isAt(seen.master, leader.master);
  return isAttaching ? { ...one, seen: { ...seen, role: 'replica', master, link: 'down' } } : one;
}

/** A failover whose outcome the text does not show. In wait_start a sentinel only asks for votes, and may never get them. */
export function failoverIn({
  watches,
  sightings,
}: {
  readonly watches: readonly Watch[];
  readonly sightings: readonly Sighting[];
}): readonly Symptom[] {
  const isUnderWay =
    watches.some(({ failoverState }) => failoverState !== undefined && failoverState !== 'wait_start') ||
    (watches.length === 0 && sightings.some(({ failoverFlag }) => failoverFlag === 'promoted'));
  return isUnderWay ? [{ kind: 'failoverInProgress', line: 1, sign: '', name: '' }] : [];
}
