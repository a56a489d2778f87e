// What a node of Redis 8.8 or Valkey 9.1 announces beside its address and host name. Most clusters announce nothing.
// Source: SPEC S35; clusterProcessPingExtensions, clusterNodeIp. Boundary: who has heard of it is decided in packet.ts.

/** What a node announces beside its address and host name. Empty or 0 means not announced. */
export interface Profile {
  readonly immutable: true;
  readonly nodename: string;
  readonly clientIp: string;
  readonly clientPort: number;
  readonly zone: string;
}

/** The profiles of nodes, by interned id. Nodes share the map until one of them learns something else. */
export interface Profiles {
  readonly immutable: true;
  readonly of: ReadonlyMap<number, Profile>;
}

interface ProfileTable {
  profiles: Profiles;
}

export const NO_PROFILE: Profile = { immutable: true, nodename: '', clientIp: '', clientPort: 0, zone: '' };
export const NO_PROFILES: Profiles = { immutable: true, of: new Map() };

export const profileOf = ({ profiles: { of } }: Readonly<ProfileTable>, id: number): Profile =>
  of.size === 0 ? NO_PROFILE : (of.get(id) ?? NO_PROFILE);

const isSame = (a: Profile, b: Profile): boolean =>
  a === b ||
  (a.nodename === b.nodename &&
    a.clientIp === b.clientIp &&
    a.clientPort === b.clientPort &&
    a.zone === b.zone);

/** Stores a node's profile, and returns whether it has changed. */
export function setProfile(table: ProfileTable, id: number, profile: Profile): boolean {
  if (isSame(profileOf(table, id), profile)) return false;
  const of = new Map(table.profiles.of);
  if (isSame(profile, NO_PROFILE)) of.delete(id);
  else of.set(id, profile);
  table.profiles = { immutable: true, of };
  return true;
}
