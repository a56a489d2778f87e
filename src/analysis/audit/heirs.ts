// A failover does not ask whether a replica can take writes, so it may promote one that refuses them.
// Source: SPEC E2, and sentinelSelectSlave of 7.0.15. Boundary: judge.ts says which replicas may be promoted.
import type { Refusal } from '../topology';
import type { Health } from './health';

/** These masters run, and refuse writes. Or they are lost, and `heirs` would. `isChance`: a sound replica may be promoted instead. */
export interface Refusing {
  readonly rule: 'refusing';
  readonly masters: readonly string[];
  readonly cause: Refusal;
  readonly heirs?: readonly string[];
  readonly isChance?: true;
}

/** Null if every candidate would take writes. Trials cannot tell who wins, since the text has no offsets of that moment. */
export function judgeHeirs(
  refusing: Health['refusing'],
  candidates: readonly (readonly [master: string, replicas: readonly string[]])[],
): Refusing | null {
  const shards = candidates.flatMap(([master, replicas]) => {
    const unfit = refusing.filter(({ name }) => replicas.includes(name));
    return unfit.length > 0 ? [{ master, unfit, isSure: unfit.length === replicas.length }] : [];
  });
  const isSure = shards.some((shard) => shard.isSure);
  const worst = shards.filter((shard) => shard.isSure === isSure);
  const cause = worst[0]?.unfit[0]?.cause;
  if (!cause) return null;
  const alike = worst.filter(({ unfit }) => unfit.some((one) => one.cause === cause));
  return {
    rule: 'refusing',
    cause,
    masters: alike.map(({ master }) => master),
    heirs: alike.flatMap(({ unfit }) => unfit.flatMap((one) => (one.cause === cause ? one.name : []))),
    ...(!isSure && { isChance: true }),
  };
}
