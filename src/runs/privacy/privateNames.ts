// Decides whether a run has names or addresses of somebody's own servers. Boundary: nameless.ts replaces them.
import type { Config } from '../../engine/config.ts';
import type { TimedAction } from '../../engine/record.ts';

/** What an export replaces: passwords alone, or also the names and addresses of a pasted deployment. */
export type Hidden = 'passwords' | 'names';

/** What tells whether a run has private names. */
export interface ListedRun {
  readonly config: Config;
  readonly isAuthored?: true;
  readonly beside?: ListedRun;
}

export const isNumberedZone = (zone: string): boolean => /^z\d\d?$/.test(zone);

const isLoopback = (ip: string): boolean => /^(?:127\.[\d.]+|::1|localhost)$/.test(ip);

/** Whether the world has only generated names such as n1 and z1, only loopback addresses, and no hosts. */
export const isAnonymous = ({ ip, servers }: Config): boolean =>
  isLoopback(ip) &&
  servers.every(
    ({ name, host, zone, ...each }) =>
      /^[ns]\d+$/.test(name) && isLoopback(each.ip) && !host && (!zone || isNumberedZone(zone)),
  );

/** Whether real programs have connected in a run. Only `hashslot serve` makes such a run. */
export const hasPrograms = ({ timeline }: { readonly timeline: readonly TimedAction[] }): boolean =>
  timeline.some(({ action }) => action.type === 'socket');

/** Whether a run lists a person's own servers. A built world, a scenario and `hashslot serve` list anonymous ones. */
export const isOwn = ({ config }: ListedRun): boolean => config.servers.length > 0 && !isAnonymous(config);

/**
 * Whether a run, or the one that it is compared with, has names of a person's own servers that should be
 * hidden. A run that an author wrote has none. Nor has a run that is compared with it, which is derived from
 * the author's.
 */
export const hasNames = (run: ListedRun): boolean =>
  !run.isAuthored && (isOwn(run) || (run.beside !== undefined && hasNames(run.beside)));

/** Whether a run has a word without which no password is found. A figure loads passwords/ only then. */
export const mayHavePasswords = (run: {
  readonly config: Config;
  readonly timeline: readonly TimedAction[];
}): boolean =>
  /pas|auth|secret|foobared|:\/\/|-a\b|user\b(?!:)/i.test(JSON.stringify([run.config, run.timeline]));
