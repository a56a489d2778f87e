// The colours of colors.css as values, for what is painted on a canvas and so cannot be styled by a class.

export interface Palette {
  readonly paper: string;
  readonly ink: string;
  readonly quiet: string;
  readonly heartbeat: string;
  readonly failed: string;
  readonly suspected: string;
  readonly asking: string;
  readonly agreed: string;
  readonly redirected: string;
  readonly shards: readonly string[];
  /** The factor for the thickness of strokes and dots; 1 is normal. */
  readonly weight: number;
}

const toneNames = [
  'paper',
  'ink',
  'quiet',
  'heartbeat',
  'failed',
  'suspected',
  'asking',
  'agreed',
  'redirected',
] as const;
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
  ...(Object.fromEntries(toneNames.map((name) => [name, colorOf(name)])) as Record<
    (typeof toneNames)[number],
    string
  >),
  shards: shardColorNames.map(colorOf),
  weight,
});
