// Maps shards to colours. There are eight hues, which repeat; names and spokes tell shards of one hue apart.
// Boundary: class names only; colors.css has the colours.

/**
 * Returns the CSS class for a shard's colour. A negative shard, as of sentinels and unassigned slots, gets
 * the neutral one.
 */
export const hueClass = (shard: number) => (shard < 0 ? 'hs-hue-none' : `hs-hue-${shard % 8}`);

/**
 * Maps a shard to one of two alternating hues. Very large clusters, which are drawn as bands, would be hard
 * to read in eight.
 */
export const bandHue = (shard: number): number => (shard < 0 ? shard : shard % 2 === 0 ? 0 : 4);
