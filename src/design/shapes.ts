// The outlines of the pieces, for the board and its picture. Each is centred on 0,0.

export const MASTER_RADIUS = 26;
export const REPLICA_RADIUS = 21;
export const SENTINEL_PATH = 'M0,-23L20,-11.5V11.5L0,23L-20,11.5V-11.5Z';
export const CROWN_PATH = 'M-9,-30L-10,-38.5L-5,-35L0,-41L5,-35L10,-38.5L9,-30Z';

/** A longer name is shown below the picture. */
export const MAX_NAME_INSIDE = 4;

const SHARD_COLOURS = 8;

/** Returns the colour of the master at this index, and of its replicas. */
export const shardColour = (index: number): string => `var(--hs-shard-${Math.max(0, index) % SHARD_COLOURS})`;
