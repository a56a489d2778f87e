// The syntax tree of a command line. Source: the grammar of bash, as far as Redis tutorials use it.
// Boundary: nodes never change, so checkpoints share them.

/** A piece of a word. A quoted one is not split into words, and has no patterns or braces. */
export type WordSegment = { readonly quoted: boolean } & (
  | { readonly type: 'text'; readonly text: string }
  /** A variable, as in $NAME. `otherwise` is the default value in ${NAME:-…}. */
  | { readonly type: 'variable'; readonly name: string; readonly otherwise?: DefaultValue }
  /** A command substitution: $(…) or `…`. */
  | { readonly type: 'output'; readonly body: Node }
  | { readonly type: 'arithmetic'; readonly parts: Word }
);

export type Word = readonly WordSegment[];

export interface DefaultValue {
  /**
   * The operator in ${NAME:-…}. With the colon, an empty value counts as none. With =, the variable is set.
   */
  readonly how: '-' | ':-' | '=' | ':=';
  readonly word: Word;
}

export interface Redirect {
  /** The file descriptor that is redirected: 0 is the input, 1 the output, 2 the errors. */
  readonly fd: number;
  /**
   * The redirection's operator. `word` is a path, but after >& a descriptor, and after << the text itself.
   */
  readonly how: '>' | '>>' | '>&' | '<' | '<<';
  readonly word: Word;
}

export interface Assignment {
  readonly name: string;
  readonly value: Word;
}

export type Command = {
  readonly immutable: true;
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
} & (
  | { readonly type: 'simple'; readonly assignments: readonly Assignment[] }
  | { readonly type: 'for'; readonly name: string; readonly body: Node }
  | { readonly type: 'subshell'; readonly body: Node }
  | { readonly type: 'group'; readonly body: Node }
  /** An `if` command. `otherwise` is its `else` branch, and for `elif` another `if`. */
  | { readonly type: 'if'; readonly condition: Node; readonly body: Node; readonly otherwise?: Node }
  /**
   * A `while`, `until` or `for ((…))` loop. `first` is the condition of the first round, which differs only
   * in the last kind.
   */
  | {
      readonly type: 'while';
      readonly isUntil: boolean;
      readonly first: Node;
      readonly condition: Node;
      readonly body: Node;
    }
  /** A `case` command. Its `words` are the subject and then the patterns, and each pattern has a body. */
  | { readonly type: 'case'; readonly bodies: readonly Node[] }
);

export type CompoundCommand = Exclude<Command, { readonly type: 'simple' | 'subshell' }>;

/** A command in a list. With `after`, it runs only if the status so far is this, as after && and ||. */
export interface Item {
  readonly after: 'any' | 'success' | 'failure';
  readonly node: Node;
}

export type Node =
  | Command
  | { readonly immutable: true; readonly type: 'list'; readonly items: readonly Item[] }
  | { readonly immutable: true; readonly type: 'pipe'; readonly stages: readonly Node[] }
  /** A command that is run by `time`. `isPortable` is the option -p. */
  | { readonly immutable: true; readonly type: 'time'; readonly isPortable: boolean; readonly body: Node }
  | { readonly immutable: true; readonly type: 'background' | 'not'; readonly body: Node };

/** A command without words and redirections. */
export const BARE = { immutable: true, words: [], redirects: [] } as const;

export const listOf = (items: readonly Item[]): Node => ({ immutable: true, type: 'list', items });

export const simple = (words: readonly Word[], assignments: readonly Assignment[] = []): Node => ({
  ...BARE,
  type: 'simple',
  words,
  assignments,
});

export const plain = (text: string): WordSegment => ({ type: 'text', text, quoted: false });
export const literal = (text: string): WordSegment => ({ type: 'text', text, quoted: true });

/** NAME=value, or null if the word is no assignment. */
export function assignmentIn([first, ...rest]: Word): Assignment | null {
  if (first?.type !== 'text' || first.quoted) return null;
  const [whole, name] = /^([A-Za-z_]\w*)=/.exec(first.text) ?? [];
  if (whole === undefined || name === undefined) return null;
  return { name, value: [plain(first.text.slice(whole.length)), ...rest] };
}
