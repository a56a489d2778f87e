// Finds the outcome for a replica's replication link, from the last lines in its own log and in its master's.
import { isLater, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Outcome, Process } from '../types';
import { NEAR_MS, outcome, silenceOf, STARTS } from './ending';
import type { Ending } from './ending';

/**
 * Returns at most one outcome about this process's link to its master: it is refused, broken or lost, or has
 * synced again.
 */
export function ofReplica(ending: Ending, { name, role, hasLog }: Process): Outcome[] {
  const { did, got, isGone, promotions, replaced } = ending;
  if (role === 'sentinel' || (role === 'master' && hasLog) || promotions.has(name)) return [];
  const fresh = latest(did(name, 'copyDone', 'caughtUp', 'follows', ...STARTS));
  const drops = got(name, 'dropsReplica');
  const own = did(name, 'linkLost', 'unreachable', 'refused', 'copyBroke');
  const last = latest(since(own, fresh)) ?? latest(since(drops, fresh).filter(({ by }) => !replaced.has(by)));
  if (!last) return [...ofLoss(ending, name, fresh), ...ofResync(ending, name, latest(own), drops)];
  const isDropped = last.kind === 'dropsReplica';
  const master = isDropped ? last.by : last.about;
  const isCopy = last.kind === 'copyBroke';
  if (!isCopy && isGone(master) && !replaced.has(master ?? '')) return [];
  const near =
    last.kind === 'unreachable'
      ? []
      : since([...own, ...drops], fresh).filter(({ until }) => last.until - until < NEAR_MS);
  const copy = latest(did(name, 'copyBegins'));
  const refusal = latest(since(near, copy).filter(({ kind }) => kind === 'refused'));
  if (refusal?.cause === 'itself') return [outcome('ownReplica', [name], [refusal])];
  if (refusal) return [outcome('refused', [name], [refusal], { other: master })];
  const cause = latest(near.filter((one) => one.cause !== null));
  const isCopying = !isCopy && isLater(copy, last);
  // A timeout says that the other side was silent.
  const silent = last.cause === 'timeout' && !isCopying ? last.about : null;
  const findings = silent === null ? [] : silenceOf(ending, silent);
  const facts = [last, cause, isCopying ? copy : undefined];
  return [outcome(isCopy && copy ? 'cannotCopy' : 'unlinked', [name], facts, { other: master, findings })];
}

/**
 * Returns an outcome if only the master's log says that this replica was lost. That is not lasting trouble,
 * since the replica may have been given another master.
 */
function ofLoss(
  { did, got, life, replaced, isGone }: Ending,
  name: string,
  fresh: Seen | undefined,
): Outcome[] {
  const loss = latest(since(got(name, 'replicaLost'), fresh));
  if (!loss || life(name).wroteAt > loss.until || replaced.has(loss.by) || isGone(loss.by)) return [];
  if (since(did(loss.by, 'follows'), loss).length > 0) return [];
  const findings = [{ kind: 'notSynced', name, from: loss.until } as const];
  return [outcome('replicaLost', [name], [], { other: loss.by, findings })];
}

/**
 * Returns an outcome if the replica synced after its last trouble, with the same master or with a new one.
 */
function ofResync(
  { did, got, promotions }: Ending,
  name: string,
  own: Seen | undefined,
  drops: readonly Seen[],
): Outcome[] {
  const trouble = own ?? latest(drops) ?? latest(got(name, 'replicaLost'));
  const synced = latest(since(did(name, 'copyDone', 'caughtUp'), trouble));
  if (!synced || promotions.has(synced.about ?? '')) return [];
  if (since(got(name, 'replicaLost'), synced).length > 0) return [];
  const move = latest(since(did(name, 'follows'), trouble));
  const served = [...got(name, 'copyDone', 'caughtUp'), ...did(name, 'replicaLost')];
  // Find the previous master: another server, or this one.
  const old = own ? own.about : (trouble?.by ?? (served.some((one) => isLater(move, one)) ? name : null));
  if (old === null ? trouble && move : old !== (synced.about ?? old))
    return isLater(move, synced)
      ? []
      : [outcome('newMaster', [name], [trouble, synced], { other: synced.about })];
  if (!trouble) return [];
  const drop = latest(drops.filter(({ until }) => Math.abs(until - trouble.until) < NEAR_MS));
  return [outcome('resynced', [name], [drop, trouble, synced], { other: synced.about })];
}
