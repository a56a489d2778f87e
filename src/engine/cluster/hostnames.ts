// The host names that nodes have announced. Most clusters have none, so a node's table only points to them.
// Source: SPEC S27; updateAnnouncedHostname. Boundary: who has heard of a name is decided in packet.ts and announce.ts.

/** The announced host names, by interned id. Nodes share the map until one of them learns something else. */
export interface Hostnames {
  readonly immutable: true;
  readonly of: ReadonlyMap<number, string>;
}

interface HostnameTable {
  hostnames: Hostnames;
}

export const NO_HOSTNAMES: Hostnames = { immutable: true, of: new Map() };

/** Returns a node's announced host name, or an empty string. */
export const hostnameOf = ({ hostnames: { of } }: Readonly<HostnameTable>, id: number): string =>
  of.size === 0 ? '' : (of.get(id) ?? '');

export function setHostname(table: HostnameTable, id: number, name: string): void {
  if (hostnameOf(table, id) === name) return;
  const of = new Map(table.hostnames.of);
  if (name === '') of.delete(id);
  else of.set(id, name);
  table.hostnames = { immutable: true, of };
}
