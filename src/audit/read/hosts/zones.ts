// Which server stands in which zone: read off host names and addresses with a pattern that people can edit, or set by hand.
// Boundary: text in, names out. Patterns come from people and links, so they are kept short and simple enough to end soon.
import type { Topology } from '../topology';

/** Name of a server -> name of its zone. Sentinels are here under their address, 10.0.0.7:26379. */
export type Zones = Readonly<Record<string, string>>;

export const zoneOf = (zones: Zones, name: string): string | null =>
  Object.hasOwn(zones, name) ? (zones[name] ?? null) : null;

export function withZone(zones: Zones, server: string, zone: string | null): Zones {
  const others = Object.entries(zones).filter(([name]) => name !== server);
  return Object.fromEntries(zone === null ? others : [...others, [server, zone]]);
}

const longestPattern = 100;
const longestText = 64;
/** Optional parts and alternatives. Each doubles the time of the worst case. */
const mostChoices = 8;

/**
 * Every server whose host name, name or address (the first that matches) names a zone. Either a regular expression with one
 * group, or the name of one server with * for the zone; numbers in it then stand for any number: cache-*-0, 10.0.*.0.
 */
export function zonesByPattern(topology: Topology, pattern: string): Zones | null {
  const expression = expressionOf(pattern.trim(), topology.servers.length);
  if (!expression) return null;
  const zoneIn = (texts: readonly string[]): string | null => {
    for (const text of texts) {
      const zone = expression.exec(text.slice(0, longestText))?.[1];
      if (zone) return zone;
    }
    return null;
  };
  const servers = topology.servers.map(
    ({ name, hostname, ip }) => [name, zoneIn([hostname ?? '', name, ip])] as const,
  );
  const sentinels = topology.sentinels.map(({ ip, port }) => [`${ip}:${port}`, zoneIn([ip])] as const);
  return Object.fromEntries(
    [...sentinels, ...servers].flatMap(([name, zone]) => (zone ? [[name, zone]] : [])),
  );
}

function expressionOf(pattern: string, servers: number): RegExp | null {
  if (pattern === '' || pattern.length > longestPattern) return null;
  if (!pattern.includes('(')) return wildcard(pattern);
  return endsSoon(pattern, servers) && groups(pattern) === 1 ? compiled(pattern) : null;
}

/** Whole words of a name, or of an address: az-* finds a in cache-0.az-a.example. */
function wildcard(pattern: string): RegExp | null {
  const [before = '', after, ...more] = pattern.split('*');
  if (after === undefined || more.length > 0) return null;
  const literal = (text: string): string =>
    text.replace(/[\\^$.*+?()[\]{}|/-]/g, String.raw`\$&`).replace(/\d+/g, String.raw`\d+`);
  return compiled(`(?:^|[^a-z0-9])${literal(before)}([a-z0-9].*?)${literal(after)}(?=$|[^a-z0-9])`);
}

function compiled(source: string): RegExp | null {
  try {
    return new RegExp(source, 'i');
  } catch {
    return null;
  }
}

/** An empty alternative always matches, so the answer has a place for each group. */
const groups = (pattern: string): number => (compiled(`${pattern}|`)?.exec('')?.length ?? 0) - 1;

/**
 * A repeated group can take 2^n steps for n letters, so there may be none. Each other repetition multiplies the worst case by
 * n, and so does a pattern that may begin anywhere. Within these limits, a thousand servers take less than a second.
 */
function endsSoon(pattern: string, servers: number): boolean {
  const plain = pattern
    .replace(/\\./g, 'x')
    .replace(/\[[^\]]*\]/g, 'x')
    .replace(/\(\?/g, '(');
  const repeats = plain.replace(/\{\d+\}/g, '').match(/[*+}]/g)?.length ?? 0;
  const choices = plain.match(/(?<![*+}])\?|\|/g)?.length ?? 0;
  const factors = repeats + (/^\^[^|]*$/.test(plain) ? 0 : 1);
  return !/\)[*+{]/.test(plain) && choices <= mostChoices && factors <= (servers > 100 ? 3 : 4);
}

/** How host names say a zone: eu-west-1a, europe-west1-b, az-a, zone-b, rack3, dc2. */
const known: readonly string[] = [
  String.raw`([a-z][a-z]-[a-z]+-\d[a-z])\b`,
  String.raw`([a-z]+-[a-z]+\d-[a-z])\b`,
  ...['az', 'zone', 'rack', 'dc'].flatMap((word) => [`${word}-*`, `${word}*`]),
];

/**
 * A pattern, if names plainly say the zone of each server, some zone is missing, and no text says another one. Subnets are no such
 * sign: Kubernetes gives each node its own, and all may be in one zone.
 */
export function suggestPattern(topology: Topology): string | null {
  const { servers } = topology;
  if (servers.every(({ zone }) => zone !== null)) return null;
  const fits = (pattern: string): boolean => {
    const found = zonesByPattern(topology, pattern) ?? {};
    const zones = servers.map(({ name }) => zoneOf(found, name));
    const { size } = new Set(zones);
    const agrees = servers.every(({ zone }, i) => zones[i] !== null && (zone ?? zones[i]) === zones[i]);
    return agrees && size > 1 && size < servers.length;
  };
  return known.find(fits) ?? null;
}
