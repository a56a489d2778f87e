// Stand-ins for the names, addresses, hosts and zones of somebody's own servers. What was the same stays the same.
// Boundary: the table alone. The audit applies it to a topology and to logs, and nameless.ts to a run.
import { isPlainDirective } from '../../engine/index.ts';
import { isSentinelName } from '../../engine/names.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { isPasswordDirective } from './passwords/commands.ts';
import { isNumberedZone } from './privateNames.ts';
import { USER_DIRECTIVE } from './privateWords.ts';

type Settings = Readonly<Record<string, string>>;
type Place = Pick<PlacedServer, 'host' | 'zone'>;

/**
 * The table of aliases. Each function gives a value that it has not seen the next free alias, so that nothing
 * private is passed through.
 */
export interface Aliases {
  /** Returns the alias of a server. A sentinel of a run keeps the name that the simulation gave it. */
  name(name: string): string;
  /** Returns the alias of a process with any name: n1, n2 … for servers, and s1, s2 … for sentinels. */
  process(name: string, isSentinel: boolean): string;
  /**
   * Returns the alias of an IP address. 127.0.0.1 stays: it reveals nothing, and is the default of redis-cli.
   */
  ip(ip: string): string;
  /** Returns the alias of a port. The usual ports stay, and the others get the numbers after them. */
  port(port: number, isSentinel?: boolean): number;
  host(host: string): string;
  /** Returns the alias of a zone. The simulation's own z1, z2 … stay. */
  zone(zone: string): string;
  /** Returns the aliases of the host and the zone of a process. */
  place(place: Place): Place;
  /** Returns the alias of a node id. */
  id(id: string): string;
  /** Returns the alias of a user, or of other free text. The user `default` stays. */
  word(word: string): string;
  /**
   * Returns the settings without those that hold free text or ports. A login decides how a run goes, so its user
   * gets an alias, and its password what `hidePassword` returns.
   */
  settings(settings: Settings, hidePassword: (password: string) => string): Settings;
}

const PORT = 6379;
const SENTINEL_PORT = 26_379;

/**
 * Returns a function that gives each value an alias by its number, from 1, in the order in which they are
 * first asked for.
 */
export function numbering(aliasOf: (number: number) => string): (value: string) => string {
  const aliases = new Map<string, string>();
  return (value) => {
    const alias = aliases.get(value) ?? aliasOf(aliases.size + 1);
    aliases.set(value, alias);
    return alias;
  };
}

const letters = (number: number): string =>
  (number > 26 ? letters(Math.floor((number - 1) / 26)) : '') + String.fromCharCode(97 + ((number - 1) % 26));

export function aliasesOf(servers: readonly PlacedServer[]): Aliases {
  const serverName = numbering((number) => `n${number}`);
  const sentinelName = numbering((number) => `s${number}`);
  const otherIp = numbering((number) => `10.0.${Math.floor((number - 1) / 250)}.${((number - 1) % 250) + 1}`);
  const otherZone = numbering(letters);
  const otherWord = numbering((number) => `private${number}`);
  const ports = new Map([PORT, SENTINEL_PORT].map((port) => [port, port]));
  const last = { server: PORT, sentinel: SENTINEL_PORT };
  const aliases: Aliases = {
    name: (name) => (isSentinelName(name) ? name : serverName(name)),
    process: (name, isSentinel) => (isSentinel ? sentinelName : serverName)(name),
    ip: (ip) => (ip === '127.0.0.1' ? ip : otherIp(ip)),
    port(port, isSentinel = false) {
      const alias = ports.get(port) ?? ++last[isSentinel ? 'sentinel' : 'server'];
      ports.set(port, alias);
      return alias;
    },
    host: numbering((number) => `h${number}`),
    zone: (zone) => (isNumberedZone(zone) ? zone : otherZone(zone)),
    place: ({ host, zone }) => ({ zone: zone && aliases.zone(zone), host: host && aliases.host(host) }),
    id: numbering((number) => `${number}`.padStart(40, '0')),
    word: (word) => (word === '' || word === 'default' ? word : otherWord(word)),
    settings: (settings, hidePassword) =>
      Object.fromEntries(
        Object.entries(settings).flatMap(([name, value]): (readonly [string, string])[] => {
          if (isPasswordDirective(name)) return [[name, value && hidePassword(value)]];
          if (USER_DIRECTIVE.test(name)) return [[name, aliases.word(value)]];
          return isPlainDirective(name, value) ? [[name, value]] : [];
        }),
      ),
  };
  for (const { name, ip, port, host } of servers) {
    aliases.name(name);
    aliases.ip(ip);
    aliases.port(port, isSentinelName(name));
    if (host !== null) aliases.host(host);
  }
  // In this order, zones that are named a, b, c do not swap names.
  for (const zone of servers.flatMap((server) => server.zone ?? []).toSorted()) aliases.zone(zone);
  return aliases;
}
