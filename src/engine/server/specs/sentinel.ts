// The commands of a sentinel of 7.0.15, in the format of data.ts. Source: SPEC Q14; COMMAND of real sentinels.

export const sentinelCommandSpecs = `
@
sentinel -2 admin
sentinel|help 2 loading,stale
sentinel|myid 2 admin
sentinel|masters 2 admin
sentinel|debug -2 admin
sentinel|get-master-addr-by-name 3 admin
sentinel|ckquorum 3 admin
sentinel|failover 3 admin
sentinel|flushconfig 2 admin
sentinel|pending-scripts 2 admin
sentinel|master 3 admin
sentinel|is-master-down-by-addr 6 admin
sentinel|replicas 3 admin
sentinel|monitor 6 admin
sentinel|slaves 3 admin
sentinel|simulate-failure -3 admin
sentinel|sentinels 3 admin
sentinel|remove 3 admin
sentinel|info-cache -3 admin
sentinel|config -3 admin
sentinel|reset 3 admin
sentinel|set -5 admin
`;

/** The commands of a server that a sentinel has, too. */
export const sharedWithSentinel: readonly string[] =
  'acl auth client command hello info ping psubscribe publish punsubscribe role shutdown subscribe unsubscribe'.split(
    ' ',
  );

/** The subcommands of those commands that a sentinel lacks. */
export const notInSentinel: readonly string[] = ['client|capa', 'client|import-source', 'client|no-touch'];
