// Finds the first key of a command without the engine's command table, which the page does not load.

/**
 * Returns the first key in a command's arguments. Nearly all commands but scripts have it right after their
 * name.
 */
export function guessFirstKey(argv: readonly string[]): string | undefined {
  if (!/^eval/i.test(argv[0] ?? '')) return argv[1];
  return Number(argv[2]) > 0 ? argv[3] : undefined;
}
