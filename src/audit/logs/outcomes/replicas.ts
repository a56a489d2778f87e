// What the last lines say about a replica's link, in its own log and in its master's.
import { isLater, latest, since } from '../seen';
import type { Seen } from '../seen';
import type { Outcome, Process } from '../types';
import { NEAR_MS, outcome, silenceOf, STARTS } from './ending';
import type { Ending } from './ending';

export function ofReplica(ending: Ending, { name, role, hasLog }: Process): Outcome[] {
  const { did, got, isGone, promotions, replaced } = ending;
  if (role === 'sentinel' || (role === 'master' && hasLog) || promotions.has(name)) return [];
  const fresh = latest(did(name, 'copyDone', 'caughtUp', 'follows', ...STARTS));
  const drops = got(name, 'dropsReplica');
  const own = did(name, 'linkLost', 'unreachable', 'refused', 'copyBroke');
  const last = latest(since(own, fresh)) ?? latest(since(drops, fresh).filter(({ by }) => !replaced.has(by)));
  if (!last) return ofResync(ending, name, latest(own), drops);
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

function ofResync(
  { did, got, promotions }: Ending,
  name: string,
  own: Seen | undefined,
  drops: readonly Seen[],
): Outcome[] {
  const trouble = own ?? latest(drops) ?? latest(got(name, 'replicaLost'));
  const synced = latest(since(did(name, 'copyDone', 'caughtUp'), trouble));
  if (!trouble || !synced || promotions.has(synced.about ?? '')) return [];
  if (since(got(name, 'replicaLost'), synced).length > 0) return [];
  const drop = latest(drops.filter(({ until }) => Math.abs(until - trouble.until) < NEAR_MS));
  return [outcome('resynced', [name], [drop, trouble, synced], { other: synced.about })];
}
