// The steps of a fix that give a master's role to a replica under Sentinel, for the servers of a model.
// Boundary: offers/actions/switchSteps.ts has the steps, and sentinelPlans.ts chooses the replica and the sentinel.
import type { PlacedServer } from '../../engine/servers.ts';
import { sentinelFailoverStep, sentinelHandoverSteps } from '../../offers/actions/switchSteps.ts';
import { directiveOf } from '../verdict/layout.ts';
import type { Model } from '../verdict/model.ts';
import { releaseIn } from '../verdict/releases.ts';
import type { FixStep } from './fix.ts';

/** FAILOVER came with Redis 6.2. */
const FIRST_HANDOVER_RELEASE = 602;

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
  const plan = { group: topology.watched?.name ?? '<name>', sentinel, master: master.name, to };
  if (!canHandOver(model, [master.name, to])) return [{ ...sentinelFailoverStep(plan), mayLoseWrites: true }];
  const usualMs = config['down-after-milliseconds'];
  return sentinelHandoverSteps({
    ...plan,
    address: addressWords(model, to),
    usualMs,
    leastMs: Math.min(usualMs, ...(topology.watched?.differing?.downAfterMs ?? [])),
    staysWritable: directiveOf(master, config, 'replica-read-only') === 'no',
  }).map((step): FixStep => {
    if (step.type === 'handover') return { ...step, sentinel };
    return step.type === 'sentinelFailover' ? { ...step, mayLoseWrites: false } : step;
  });
}
