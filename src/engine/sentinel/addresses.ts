// Host names and addresses of instances. Source: SPEC Q16; createSentinelAddr,
// announceSentinelAddr, sentinelAddrEqualsHostname. Boundary: reads only.
import type { Address, Outbox } from '../kernel/process.ts';
import { numericHost } from './numericHost.ts';
import type { HostAddress, SentinelState } from './state.ts';

/** What it takes to look up a host name. */
export interface Resolver {
  readonly sentinel: SentinelState;
  readonly out: Pick<Outbox, 'resolve'>;
}

/**
 * Q16. Returns the ip of a host, or null. Names are looked up only if sentinel.conf has resolve-hostnames.
 */
export const resolveHost = ({ sentinel, out }: Resolver, host: string): string | null =>
  numericHost(host) ?? (sentinel.resolveHostnames ? out.resolve(host) : null);

/** Q16. The error for an address that cannot be used. */
export type AddressError = 'Invalid port number.' | "Can't resolve instance hostname.";

/**
 * Q16. Resolves an address, or returns the error. With resolve-hostnames, a name that does not resolve yet is
 * accepted with an empty ip.
 */
export function readPlace(resolver: Resolver, { ip: host, port }: Address): HostAddress | AddressError {
  if (port < 0 || port > 65_535) return 'Invalid port number.';
  const ip = resolveHost(resolver, host);
  if (ip === null && !resolver.sentinel.resolveHostnames) return "Can't resolve instance hostname.";
  return { host, ip: ip ?? '', port };
}

/** Q16. Resolves an address, or returns null if it cannot be used. The ip may be empty. */
export function placeOrNowhere(resolver: Resolver, address: Address): HostAddress | null {
  const place = readPlace(resolver, address);
  return typeof place === 'string' ? null : place;
}

/** Q16. Resolves an address, or returns null if it cannot be used or its name does not resolve yet. */
export function placeOf(resolver: Resolver, address: Address): HostAddress | null {
  const place = placeOrNowhere(resolver, address);
  return place?.ip === '' ? null : place;
}

/** Q16. The address that others are told: with announce-hostnames the name, else the ip. */
export const announced = (
  { announceHostnames }: SentinelState,
  { host, ip, port }: HostAddress,
): Address => ({
  ip: announceHostnames ? host : ip,
  port,
});

export const asGiven = ({ host, port }: HostAddress): Address => ({ ip: host, port });

export const samePlace = (a: HostAddress, b: HostAddress): boolean =>
  a.port === b.port && (a.ip === b.ip || a.host.toLowerCase() === b.host.toLowerCase());

/** Q16. Whether a reported address means this instance. A name that does not resolve is compared as it is. */
export function leadsTo(resolver: Resolver, said: Address, { host, ip, port }: HostAddress): boolean {
  if (said.port !== port) return false;
  const there = resolveHost(resolver, said.ip);
  if (there !== null) return there === ip;
  return said.ip.toLowerCase() === (resolver.sentinel.resolveHostnames ? host : ip).toLowerCase();
}
