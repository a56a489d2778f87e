// The present master of a group. Source: SPEC Q10; sentinelGetCurrentMasterAddress. Boundary: reads only.
import type { HostAddress, Master, Replica } from './state.ts';

export const promotedOf = ({ promoted, replicas }: Master): Replica | null =>
  promoted === null ? null : (replicas.get(promoted) ?? null);

/** Q10. The group's master as others are told: during a failover the promoted replica, once it has confirmed its role. */
export function currentAddress(master: Master): HostAddress {
  const promoted = promotedOf(master);
  const confirmed = master.failover === 'reconf_slaves' || master.failover === 'update_config';
  return promoted !== null && confirmed ? promoted.address : master.address;
}
