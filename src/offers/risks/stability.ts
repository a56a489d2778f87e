// Checks whether a world is stable after an offer: all running processes hear each other in time, and no
// change of roles is under way. Pure.
// Otherwise timing decides who is elected next, and no rule about the current data can promise anything.
import { traitsOf } from '../../engine/versions/index.ts';
import { isUp } from '../../story/state/run.ts';
import type { NodeView } from '../../story/state/run.ts';
import { hasSlots, isResponsive } from '../../story/state/servers.ts';
import { isMaster, replicasOf, sends, serverNamed } from '../actions/offer.ts';
import type { Offer, OfferContext } from '../actions/offer.ts';
import { offerEffectsOf } from './effects.ts';

/** Whether a cut still separates two running processes after the offer. */
function leavesCut(
  { kind, who, whom }: Offer,
  running: ReadonlySet<string>,
  { cuts }: OfferContext,
): boolean {
  if (kind === 'healAll') return false;
  const stays = (name: string): boolean => running.has(name) && !(kind === 'heal' && name === who);
  const isHealed = (a: string, b: string): boolean =>
    kind === 'healLink' && [a, b].includes(who) && [a, b].includes(whom);
  return cuts.some((cut) => {
    const to = cut.to.filter(stays);
    return cut.from.filter(stays).some((a) => to.some((b) => !isHealed(a, b)));
  });
}

/**
 * Whether the owner of some slots is stopped, and lacks writes that another master has. Its return decides
 * whether they survive.
 */
function hasStoppedStaleOwner({ servers }: OfferContext): boolean {
  const masters = new Set(servers.filter(isMaster).map(({ name }) => name));
  return servers.some(
    (node) => hasSlots(node) && !isUp(node) && node.relations.lacksWritesOf.some((name) => masters.has(name)),
  );
}

/**
 * Whether thawing a master may get its replica elected. It stays marked as failed for a while, and refreshes
 * a replica that was too stale to stand.
 */
function thawsIntoElection({ kind, who }: Offer, context: OfferContext): boolean {
  const master = kind === 'thaw' && context.deployment === 'cluster' && serverNamed(context, who);
  if (!master || !master.failed || !hasSlots(master)) return false;
  const voters = context.servers.filter(hasSlots);
  const replicas = replicasOf(master, context).filter(isUp);
  // E3. A replica that did not wait has forced the vote, so its own master gives it one as it thaws.
  const isForced = replicas.some((one) => one.election !== null && traitsOf(one).electionDelay === 'scaled');
  return 2 * (voters.filter(isUp).length + Number(isForced)) > voters.length && replicas.length > 0;
}

/**
 * Whether the offer forces a failover while the master runs. That does not pause the master, which takes
 * writes until it hears of the result.
 */
function forcesFailoverOfRunningMaster(offer: Offer, context: OfferContext): boolean {
  const { kind, who } = offer;
  // This holds even if no client writes to it yet, since sentinels send clients there until they have
  // switched.
  if (kind === 'replace')
    return context.servers.some((one) => one.name === who && isUp(one) && isMaster(one));
  if (!sends(offer, /FAILOVER (?:FORCE|TAKEOVER)$/)) return false;
  const master = serverNamed(context, serverNamed(context, who)?.master ?? null);
  return master !== undefined && isUp(master) && hasSlots(master) && master.downBecause === null;
}

/**
 * Whether a server's pause may lead to a failover. A master that shuts down may be gone before its replicas
 * have caught up, and a write pause also holds back a sentinel's PINGs.
 */
function isPausedIntoFailover(node: NodeView, { deployment }: OfferContext): boolean {
  if (node.role === 'sentinel' || node.pausedBy === null) return false;
  return node.pausedBy === 'shutdown' || deployment === 'sentinel';
}

/** Whether nothing that could set off a failover remains after the offer. */
export function leavesWorldStable(offer: Offer, context: OfferContext): boolean {
  if (thawsIntoElection(offer, context) || forcesFailoverOfRunningMaster(offer, context)) return false;
  const { kind, who, whom } = offer;
  const nodes = context.nodes.filter(offerEffectsOf(offer, context).runs);
  const running = new Set(nodes.map(({ name }) => name));
  function isTroubled(node: NodeView): boolean {
    const { name, relations } = node;
    const cures = (...kinds: readonly Offer['kind'][]): boolean => name === who && kinds.includes(kind);
    const isRestored = (other: string): boolean =>
      kind === 'restoreLink' && [name, other].includes(who) && [name, other].includes(whom);
    return (
      relations.manualFailover ||
      ((relations.handsOver || isPausedIntoFailover(node, context)) && !cures('unpause', 'abortFailover')) ||
      relations.slowTo.some((other) => running.has(other) && !isRestored(other)) ||
      (isUp(node) && !isResponsive(node) && !cures('processor')) ||
      (relations.locked && node.process !== 'dead' && !cures('unlock', 'reboot'))
    );
  }
  return !nodes.some(isTroubled) && !hasStoppedStaleOwner(context) && !leavesCut(offer, running, context);
}
