// Passwords that monitors, the slow log and the notes of a run do not show. Source: SPEC C58; redactClientCommandArgument and the
// commands that call it. Boundary: what travels, and the actions of a run, have to stay as they are.

const HIDDEN = '(redacted)';

/** C58. The command with the arguments hidden that the server hides. */
export function redacted(argv: readonly string[]): readonly string[] {
  const findSecrets = secretsByCommand.get(argv[0]?.toLowerCase() ?? '');
  if (!findSecrets) return argv;
  const places = findSecrets(argv.map((word) => word.toLowerCase()));
  return places.length === 0 ? argv : argv.map((word, place) => (places.includes(place) ? HIDDEN : word));
}

const sensitive: readonly string[] = [
  'masterauth',
  'masteruser',
  'primaryauth',
  'primaryuser',
  'requirepass',
];

/**
 * For each command, a function from its lower-case words to the positions of its secrets. A wrong option ends
 * the search.
 */
const secrets = {
  auth: (words: readonly string[]) => (words.length > 3 ? [] : [1, 2]),
  acl: (words: readonly string[]) =>
    words[1] === 'setuser' ? words.flatMap((_, i) => (i > 1 ? i : [])) : [],
  config: (words: readonly string[]) =>
    words[1] === 'set' && words.length % 2 === 0
      ? words.flatMap((word, i) => (i % 2 === 0 && sensitive.includes(word) ? i + 1 : []))
      : [],
  hello: (words: readonly string[]) =>
    /^[23]$/.test(words[1] ?? '') ? behind(words, 2, { auth: 2, setname: 1 }, ['auth']) : [],
  migrate: (words: readonly string[]) =>
    behind(words, 6, { copy: 0, replace: 0, auth: 1, auth2: 2 }, ['auth', 'auth2']),
  sentinel: (words: readonly string[]) =>
    words.includes('set')
      ? words.flatMap((word, i) => (/^(?:auth|sentinel)-pass$/.test(word) ? i + 1 : []))
      : [],
} as const;

/** The same table as a map, in which a name from the wire is found faster than among properties. */
const secretsByCommand: ReadonlyMap<string, (words: readonly string[]) => number[]> = new Map(
  Object.entries(secrets),
);

/**
 * Returns the positions in `words` of the values of the `wanted` options. `values` says how many values each
 * option has.
 */
function behind(
  words: readonly string[],
  from: number,
  values: Readonly<Record<string, number>>,
  wanted: readonly string[],
): number[] {
  const places: number[] = [];
  for (let i = from; i < words.length; i++) {
    const option = words[i] ?? '';
    const count = Object.hasOwn(values, option) ? (values[option] ?? 0) : Infinity;
    if (i + count >= words.length) break;
    if (wanted.includes(option)) for (let next = 1; next <= count; next++) places.push(i + next);
    i += count;
  }
  return places;
}
