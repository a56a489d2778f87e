// Collects each server's settings for the checks that compare them with its address, its master or its
// sentinels.
// Boundary: servers/facts.ts gives the model its settings. Unlike there, a file without a title is also
// matched by its `port` and `bind`.
import { groupBy } from '../../../runs/lists.ts';
import type { LocateServer } from '../servers/locateServer.ts';
import { itemsOfType, toPort } from '../scanItems.ts';
import type { ConfigDirective, ScanItem, OutputOwner } from '../scanItems.ts';
import type { Server, Settings, Topology } from '../topology.ts';

export interface ConfiguredServer {
  readonly server: Server;
  /** The server's own settings, on top of those whose server is unknown. */
  readonly settings: Settings;
  readonly own: Settings;
  /** Whether a redis.conf is known to be this server's. */
  readonly hasFile: boolean;
  /** The number of the first line of its settings. */
  readonly line: number;
}

type Members = Pick<Topology, 'servers' | 'sentinels' | 'watched'>;

export const hasSentinelPort = ({ sentinels }: Members, owner: OutputOwner | null): boolean =>
  owner?.port === 26_379 || sentinels.some(({ port }) => port === owner?.port);

function findServerBySettings({ servers }: Members, { port, bind = '' }: Settings): number | undefined {
  const onPort = servers.filter((server) => server.port === toPort(port));
  const bound = servers.filter(({ ip }) => ip !== '' && bind.split(' ').includes(ip));
  const [only, second] = onPort.length === 1 ? onPort : bound.filter((one) => !port || onPort.includes(one));
  return only && !second ? servers.indexOf(only) : undefined;
}

export function configuredServersIn(
  members: Members,
  found: readonly ScanItem[],
  locate: LocateServer,
): readonly ConfiguredServer[] {
  const texts = itemsOfType(found, 'settings').flatMap((text) => {
    const index = locate(text.owner) ?? findServerBySettings(members, text.settings);
    return index === undefined && hasSentinelPort(members, text.owner) ? [] : { ...text, index };
  });
  // A file may be older than what the running server says.
  const filesFirst = texts.toSorted((a, b) => Number(b.isFile) - Number(a.isFile));
  const placed = groupBy(filesFirst, ({ index }) => index);
  const settingsOf = (index?: number): Settings =>
    Object.fromEntries((placed.get(index) ?? []).flatMap(({ settings }) => Object.entries(settings)));
  const shared = settingsOf();
  return members.servers.map((server, index) => {
    const own = { ...settingsOf(index), ...server.settings };
    const hasFile = placed.get(index)?.some(({ isFile }) => isFile) ?? false;
    const line = (placed.get(index) ?? placed.get(undefined))?.[0]?.line ?? 1;
    return { server, own, settings: hasFile ? own : { ...shared, ...own }, hasFile, line };
  });
}

const perMasterOption =
  /^(?:monitor|auth-|rename-command|client-reconfig-script|master-reboot|primary-reboot)/;

/**
 * Whether a sentinel.conf has an auth-pass for the audited master. The master's name is hidden with the
 * password, so this is assumed if every master has one, or if the sentinels reach it.
 */
function hasOwnPassword(
  file: readonly ConfigDirective[],
  watched: Members['watched'],
  found: readonly ScanItem[],
): boolean {
  const count = (option: string): number => file.filter(({ name }) => name === option).length;
  const replies = itemsOfType(found, 'watched').filter(
    (one) => one.self === null && one.watched.name === watched?.name,
  );
  const isReached =
    replies.length > 0 && !watched?.isUnreached && replies.every(({ downForMs }) => !downForMs);
  return isReached || count('auth-pass') >= count('monitor');
}

/**
 * Returns the directives of each sentinel.conf, without those about other masters, and with the master's name
 * removed from the arguments.
 */
export const sentinelFilesIn = ({ watched }: Members, found: readonly ScanItem[]) =>
  itemsOfType(found, 'sentinelFile').map(({ directives }) =>
    directives.flatMap(({ line, name, args }): readonly ConfigDirective[] => {
      if (!perMasterOption.test(name)) return [{ line, name, args }];
      if (name === 'auth-pass')
        return hasOwnPassword(directives, watched, found) ? [{ line, name, args }] : [];
      return !watched || args[0] === watched.name ? [{ line, name, args: args.slice(1) }] : [];
    }),
  );
