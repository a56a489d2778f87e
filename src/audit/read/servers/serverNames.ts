// Chooses short names for the servers, from whatever distinguishes them in their pods, host names, addresses
// or ports.
// Boundary: a name is unique, has at most 40 characters of [A-Za-z0-9._-], and is not one that the simulation
// uses for something else.
import { countEach } from '../../../runs/lists.ts';
import { isIp } from '../scanItems.ts';
import type { Pod, ServerSighting } from '../scanItems.ts';

const MAX_NAME_LENGTH = 40;
const USUAL_PORT = 6379;
const isReservedName = (name: string): boolean => /^(?:[cpswz]\d+|op|clients|outside)$/.test(name);

/**
 * Returns a short unique name for each server, in their order. `pods` has each server's pod, where it is
 * known.
 */
export function nameServers(
  servers: readonly ServerSighting[],
  pods: readonly (Pod | undefined)[],
): readonly string[] {
  const byHost = hostNamesOf(servers);
  const byAddress = addressNamesOf(servers);
  const running = pods.filter((pod, i) => pod && servers[i]?.state !== 'fail');
  const byPod = isUnique(running) ? pods.map((pod) => pod?.name) : [];
  const used = new Set<string>();
  const names = servers.map(() => '');
  // Of two servers with one address, the one that runs gets the plain name.
  const inOrder = [...servers.entries()].toSorted(
    ([, a], [, b]) => Number(b.state === 'ok') - Number(a.state === 'ok'),
  );
  for (const [i, server] of inOrder) {
    const name = byPod[i] || byHost[i] || byAddress[i] || server.id?.slice(0, 8) || (server.role ?? 'master');
    const unique = uniqueName(toLegalName(name), used);
    used.add(unique);
    names[i] = unique;
  }
  return names;
}

function toLegalName(name: string): string {
  const legal = name.replace(/[^\w.-]/g, '-');
  // A long name keeps its last whole words.
  const end =
    legal.length > MAX_NAME_LENGTH
      ? legal.slice(-MAX_NAME_LENGTH - 1).replace(/^[^._-]*[._-](?=.)|^./, '')
      : legal;
  const plain = end.replace(/^[._-]+/, '');
  return isReservedName(plain) || plain === '' ? `node-${plain}` : plain;
}

function uniqueName(name: string, used: ReadonlySet<string>): string {
  for (let number = 1; ; number++) {
    const end = number === 1 ? '' : `-${number}`;
    const tried = name.slice(0, MAX_NAME_LENGTH - end.length) + end;
    if (!used.has(tried)) return tried;
  }
}

const areAllEqual = (values: readonly unknown[]): boolean => new Set(values).size <= 1;
const isUnique = (values: readonly unknown[]): boolean => new Set(values).size === values.length;

/**
 * Returns a name for each server from its host name: the first label if that is unique, such as cache-0 of
 * cache-0.cache-headless.shop.svc, and otherwise all labels that differ. It is empty for a server without a
 * host name.
 */
function hostNamesOf(servers: readonly ServerSighting[]): readonly string[] {
  const names = servers.map(({ host, hostname }) => hostname ?? (isIp(host) ? '' : host));
  const labels = names.filter((name) => name !== '').map((name) => name.split('.'));
  const shortest = labels.reduce((least, { length }) => Math.min(least, length), labels[0]?.length ?? 0);
  const isShared = (at: number): boolean => areAllEqual(labels.map((label) => label.at(at)));
  let first = 0;
  while (first < shortest - 1 && isShared(first)) first++;
  let last = 0;
  while (last < shortest - 1 - first && isShared(-1 - last)) last++;
  const heads = labels.map(([head = '']) => head);
  if (isUnique(heads)) return names.map((name) => name.split('.', 1)[0] ?? '');
  const short = names.map((name) =>
    name
      .split('.')
      .slice(first, last > 0 ? -last : undefined)
      .join('.'),
  );
  // These servers are on one machine, so their ports distinguish them.
  if (areAllEqual(names)) return names.map((name) => (names.length === 1 ? (name.split('.')[0] ?? '') : ''));
  return short.map((name, i) => {
    const isAlone = short.filter((other) => other === name).length === 1;
    return name === '' || isAlone ? name : `${name}-${servers[i]?.port ?? 0}`;
  });
}

/** Returns a name for each server from its IP address and port. It is empty where neither is known. */
function addressNamesOf(servers: readonly ServerSighting[]): readonly string[] {
  const placed = servers.filter(({ host }) => isIp(host));
  const hosts = [...new Set(placed.map(({ host }) => host))];
  const isOneMachine =
    hosts.length === 0 ? isUnique(servers.map(({ port }) => port)) : hosts.length === 1 && placed.length > 1;
  const needsPort = !isUnique(placed.map(({ host }) => host)) && !areAllEqual(placed.map(({ port }) => port));
  const ends = shortestUniqueSuffixes(hosts);
  return servers.map(({ id, host, port }) => {
    if (!isIp(host) && ((id === null && host === '') || !isOneMachine)) return '';
    if (isOneMachine) return port > 0 ? `${port}` : '';
    const isShort = needsPort || host.includes(':');
    const end = isShort ? (ends.get(host) ?? host) : host;
    // A lone server may have neighbours on its machine that the text does not show.
    const isOneOfSeveral = servers.length === 1 && port > 0 && port !== USUAL_PORT;
    return needsPort || isOneOfSeveral ? `${end}-${port}` : end;
  });
}

/**
 * Returns the suffixes of an IP address, the shortest first: 1, 0.1, 0.0.1 and 10.0.0.1. The colons of IPv6
 * become dashes.
 */
function addressSuffixesOf(host: string): readonly string[] {
  const parts = host.split(/[:.]/).filter((part) => part !== '');
  const sign = host.includes(':') ? '-' : '.';
  return parts.map((_, i) => parts.slice(-1 - i).join(sign));
}

/** Maps each IP address to its shortest suffix that no other address has. */
function shortestUniqueSuffixes(hosts: readonly string[]): ReadonlyMap<string, string> {
  const uses = countEach(hosts.flatMap(addressSuffixesOf));
  return new Map(
    hosts.map((host) => [host, addressSuffixesOf(host).find((end) => uses.get(end) === 1) ?? host]),
  );
}
