// Finds the first key of a command without the engine's command table, which the page does not load.

/**
 * Returns the first key in a command's arguments. Most commands have it right after their name.
 */
export function guessFirstKey(argv: readonly string[]): string | undefined {
  const [name = ''] = argv;
  if (/^xread(?:group)?$/i.test(name)) return argv.find((_, at) => /^streams$/i.test(argv[at - 1] ?? ''));
  if (/^(?:xgroup|xinfo|object|memory)$/i.test(name)) return argv[2];
  if (!/^eval/i.test(name)) return argv[1];
  return Number(argv[2]) > 0 ? argv[3] : undefined;
}
