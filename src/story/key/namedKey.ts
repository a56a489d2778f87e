// The key that a command names, without the engine's table of commands, which the page does not load.

/** Nearly all commands but scripts have their first key right after their name. */
export function namedKey(argv: readonly string[]): string | undefined {
  if (!/^eval/i.test(argv[0] ?? '')) return argv[1];
  return Number(argv[2]) > 0 ? argv[3] : undefined;
}
