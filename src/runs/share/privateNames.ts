// Decides whether a run has names or addresses of somebody's own servers. Boundary: nameless.ts replaces them.
import type { Config } from '../../engine/config';
import type { Action } from '../../engine/record';
import { printServer } from '../transcript/printSettings';
import { presets } from './presets';

/** What tells whether a run has private names. */
export interface ListedRun {
  readonly config: Config;
  readonly timeline: readonly { readonly action: Action }[];
  readonly isAuthored?: true;
  readonly beside?: ListedRun;
}

const isLoopback = (ip: string): boolean => /^(?:127\.[\d.]+|::1|localhost)$/.test(ip);

/** Whether the world has only generated names such as n1, only loopback addresses, and no hosts or zones. */
export const isAnonymous = ({ ip, servers }: Config): boolean =>
  isLoopback(ip) &&
  servers.every((each) => /^[ns]\d+$/.test(each.name) && isLoopback(each.ip) && !each.host && !each.zone);

/** Whether real programs have connected in a run. Only `hashslot serve` makes such a run. */
export const hasPrograms = ({ timeline }: ListedRun): boolean =>
  timeline.some(({ action }) => action.type === 'socket');

const isOfScenario = ({ servers }: Config): boolean =>
  presets.some(({ config }) => config.servers?.map(printServer).join() === servers.map(printServer).join());

/**
 * Whether a run lists a person's own servers. `hashslot serve` and some scenarios also list servers, which do
 * not count if they are anonymous.
 */
export const isOwn = (run: ListedRun): boolean =>
  run.config.servers.length > 0 &&
  !(isAnonymous(run.config) && (hasPrograms(run) || isOfScenario(run.config)));

/**
 * Whether a run, or the one that it is compared with, has names of a person's own servers that should be
 * hidden. A run that an author wrote has none. Nor has a run that is compared with it, which is derived from
 * the author's.
 */
export const hasNames = (run: ListedRun): boolean =>
  !run.isAuthored && (isOwn(run) || (run.beside !== undefined && hasNames(run.beside)));
