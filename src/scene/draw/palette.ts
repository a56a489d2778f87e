// The colours of colors.css as values, for what is painted on a canvas and so cannot be styled by a class.

const toneNames = ['paper', 'ink', 'quiet', 'heartbeat', 'failed', 'suspected', 'asking', 'agreed'] as const;
type ToneColors = Readonly<Record<(typeof toneNames)[number], string>>;

export interface Palette extends ToneColors {
  readonly shards: readonly string[];
  /** The factor for the thickness of strokes and dots; 1 is normal. */
  readonly weight: number;
}

const shardColorNames = Array.from({ length: 8 }, (_, shard) => `shard-${shard}`);

export const colorNames: readonly string[] = [...toneNames, ...shardColorNames];

/** Returns a shard's colour. A negative shard gets the neutral one. */
export const shardColor = ({ shards, quiet }: Palette, shard: number): string =>
  shards[shard % shards.length] ?? quiet;

/**
 * Builds a palette by asking `colorOf` for each colour. It gets the name of a custom property without its
 * `--hs-`.
 */
export const createPalette = (colorOf: (name: string) => string, weight: number): Palette => ({
  ...(Object.fromEntries(toneNames.map((name) => [name, colorOf(name)])) as ToneColors),
  shards: shardColorNames.map(colorOf),
  weight,
});
