// Colours of shards: eight hues, then the first again. Names and spokes tell shards of one hue apart.
// Boundary: names only; colors.css knows the colours.

/** Sentinels and unassigned slots belong to no shard: their numbers are negative. */
export const hueClass = (shard: number) => (shard < 0 ? 'hs-hue-none' : `hs-hue-${shard % 8}`);

/** Hundreds of shards in eight colours would be hard to read, so bands use two in turn. */
export const bandHue = (shard: number): number => (shard < 0 ? shard : shard % 2 === 0 ? 0 : 4);
