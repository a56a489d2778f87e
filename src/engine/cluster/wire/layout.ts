// The layout of a packet of the bus, protocol version 1: offsets and bits, all numbers big-endian.
// Source: struct clusterMsg and the structs of its data. Boundary: constants only.

export const SIGNATURE = 'RCmb';
export const VERSION = 1;

/** The byte offset of each field in a packet's header. */
export const AT = {
  length: 4,
  version: 8,
  port: 10,
  type: 12,
  entries: 14,
  currentEpoch: 16,
  configEpoch: 24,
  offset: 32,
  sender: 40,
  slots: 80,
  replicaOf: 2128,
  ip: 2168,
  extensions: 2214,
  cport: 2248,
  flags: 2250,
  state: 2252,
  marks: 2253,
} as const;

/** Offsets in one entry of the gossip section. The time of the pending ping, at 40, is not read. */
export const ENTRY_AT = { id: 0, pong: 44, ip: 48, port: 94, cport: 96, flags: 98 } as const;

export const ID_BYTES = 40;
export const IP_BYTES = 46;
/**
 * The size of an extension's head, which has its length and type. The data follow, padded to a multiple of 8
 * bytes.
 */
export const EXTENSION_BYTES = 8;
/** Offset of the type of an extension. */
export const EXTENSION_TYPE = 4;

/** The bit in the header's first byte of marks by which a master shows that it has paused for a failover. */
export const PAUSED = 1;
export const FORCE_ACK = 2;
export const EXTENDED = 4;

/**
 * The greatest epoch in a packet that is read. The simulation counts epochs in 32 bits, and goes on counting
 * from those it is shown.
 */
export const MAX_EPOCH = 0x3fff_ffff;

/** E3. The flag with which a replica of Valkey shows that it has seen its master FAIL. */
export const MY_PRIMARY_FAIL = 0x2000;
