// The steps that give a master's role to a replica under Sentinel, without losing an acknowledged write.
// SENTINEL FAILOVER alone promotes the replica while the old master goes on taking writes, and these are lost. So
// the master first hands over with FAILOVER, which waits for the replica, and the sentinels then follow.
// Source: SPEC R18, Q9 and Q10 of the engine. Boundary: sentinelPlans.ts chooses the replica and the sentinel.
import type { PlacedServer } from '../../engine/servers.ts';
import { directiveOf } from '../verdict/layout.ts';
import type { Model } from '../verdict/model.ts';
import { releaseIn } from '../verdict/releases.ts';
import type { FixStep } from './fix.ts';

/** FAILOVER came with Redis 6.2. */
const FIRST_HANDOVER_RELEASE = 602;
/** The master waits for an acknowledgement, which a replica sends once a second. */
const MIN_PAUSE_MS = 2000;
const MAX_PAUSE_MS = 5000;
/** A paused master leaves the sentinels' pings unanswered. The pause must end this long before they hold it down. */
const MARGIN_MS = 1000;

/** Whether both servers have FAILOVER. One that has not told its version may be as old as any other. */
function canHandOver({ topology: { servers, versionSign } }: Model, names: readonly string[]): boolean {
  const others = [...servers.map(({ version }) => version), versionSign?.release ?? null];
  return servers
    .filter(({ name }) => names.includes(name))
    .flatMap(({ version }) => (releaseIn(version) ? [version] : others))
    .flatMap((version) => releaseIn(version) ?? [])
    .every(({ number }) => number >= FIRST_HANDOVER_RELEASE);
}

/** Returns a server's host and port from the pasted output. The model's are not used, since it makes up missing ones. */
function addressWords({ topology }: Model, name: string): readonly string[] {
  const { ip, hostname, port } = topology.servers.find((one) => one.name === name) ?? {};
  return [ip || hostname || `<host of ${name}>`, port ? String(port) : `<port of ${name}>`];
}

export function switchSteps(
  model: Model,
  sentinel: string,
  master: PlacedServer,
  to: string,
): readonly FixStep[] {
  const { config, topology } = model;
  const watched = topology.watched?.name ?? '<name>';
  const on = master.name;
  const follow: FixStep = {
    type: 'sentinelFailover',
    on: sentinel,
    master: on,
    to,
    mayLoseWrites: !canHandOver(model, [on, to]),
    argv: ['SENTINEL', 'FAILOVER', watched],
  };
  if (follow.mayLoseWrites) return [follow];
  const usualMs = config['down-after-milliseconds'];
  const leastMs = Math.min(usualMs, ...(topology.watched?.differing?.downAfterMs ?? []));
  const isTooShort = leastMs < MIN_PAUSE_MS + MARGIN_MS;
  const pauseMs = isTooShort ? MAX_PAUSE_MS : Math.min(MAX_PAUSE_MS, leastMs - MARGIN_MS);
  const setDownAfter = (ms: number, isRestore: boolean): readonly FixStep[] => {
    const argv = ['SENTINEL', 'SET', watched, 'down-after-milliseconds', String(ms)];
    return isTooShort ? [{ type: 'downAfter', on: null, ms, isRestore, argv }] : [];
  };
  const readOnly: FixStep = { type: 'readOnly', on, argv: ['CONFIG', 'SET', 'replica-read-only', 'yes'] };
  const argv = ['FAILOVER', 'TO', ...addressWords(model, to), 'TIMEOUT', String(pauseMs)];
  return [
    ...(directiveOf(master, config, 'replica-read-only') === 'no' ? [readOnly] : []),
    ...setDownAfter(MAX_PAUSE_MS + MARGIN_MS, false),
    { type: 'handover', on, to, sentinel, pauseMs, argv },
    follow,
    { type: 'disconnect', on, to, argv: ['CLIENT', 'KILL', 'TYPE', 'normal'] },
    ...setDownAfter(usualMs, true),
  ];
}
