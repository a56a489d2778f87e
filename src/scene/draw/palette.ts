// The colours of colors.css for what is painted with a pen, and so cannot be styled by a class.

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
  /** How much heavier than usual strokes and dots are. */
  readonly weight: number;
}

const named = [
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
const shards = Array.from({ length: 8 }, (_, shard) => `shard-${shard}`);

export const colorNames: readonly string[] = [...named, ...shards];

/** `colorOf` gets the name of a custom property without its `--hs-`. */
export const paletteOf = (colorOf: (name: string) => string, weight: number): Palette => ({
  ...(Object.fromEntries(named.map((name) => [name, colorOf(name)])) as Record<
    (typeof named)[number],
    string
  >),
  shards: shards.map(colorOf),
  weight,
});
