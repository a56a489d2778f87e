// Hints that a screen adds to what was printed. Source: SPEC T15 (ours).
// Boundary: they are not in the run, so stored runs keep their hashes. i18n/ko/shellMessages.ts knows them by their words.

export const hintOnCut = (server: string): string =>
  `hint: A cut separates ${server} from others. It answers here because redis-cli runs on its machine.`;

export const HINT_ON_WAITING =
  'hint: The cluster needs a moment before it serves. Try again in a few seconds.';

const TAKES_NODE_ID =
  /del-node|--cluster-(?:master-id|primary-id|from|to|weight)|cluster +(?:replica|forget|setslot|slaves|count-failure)/i;

/**
 * Returns a hint if the shell's error was caused by a typed placeholder such as `<name>`, or else null. The
 * shell takes it for two redirections: a syntax error at the end of a command, elsewhere a missing file.
 */
export function hintOnPlaceholder(typed: string, printed: string): string | null {
  if (!printed.startsWith('sh: ')) return null;
  const unquoted = typed.replaceAll(/"[^"]*"|'[^']*'/g, '_');
  const [, name] = /<(?! )([^<>&|;]{1,40})(?<! )>/.exec(unquoted) ?? [];
  if (name === undefined) return null;
  const causes = ['syntax error near', `${name.split(' ')[0]}: No such file`];
  if (!causes.some((cause) => printed.startsWith(`sh: ${cause}`))) return null;
  const hint = `hint: <${name}> is a placeholder. Replace it, with its brackets, by`;
  return TAKES_NODE_ID.test(typed) && /(?:^|[ _-]|node|master|primary)id(?![a-z])/i.test(name)
    ? `${hint} the node's id: redis-cli -p PORT CLUSTER MYID`
    : `${hint} your own value.`;
}
