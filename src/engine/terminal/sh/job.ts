// A job: one command line that the shell is running. Plain data, so a checkpoint in the middle of a loop rewinds.
import type { Instant, NoteNumber } from '../../kernel/process';
import { HOME } from '../../machine/files';
import type { Node, Word } from './syntax';

/** What a subshell gets a copy of. */
export interface Scope {
  cwd: string;
  /** With `!`, the pid of the latest background job. */
  readonly variables: Map<string, string>;
  /** The names that a script gets. */
  exported: readonly string[];
  /** set -e, set -u and set -o pipefail */
  exitsAtError: boolean;
  refusesUnset: boolean;
  failsPipes: boolean;
  status: number;
}

export const NO_OPTIONS = { exitsAtError: false, refusesUnset: false, failsPipes: false } as const;

export const createScope = (): Scope => ({
  cwd: HOME,
  variables: new Map(Object.entries({ HOME, PWD: HOME, USER: 'user' })),
  exported: ['HOME', 'PWD', 'USER'],
  ...NO_OPTIONS,
  status: 0,
});

export const copyScope = (scope: Scope): Scope => ({ ...scope, variables: new Map(scope.variables) });

export type Sink =
  | { readonly to: 'screen' | 'nowhere' }
  | { readonly to: 'file'; readonly path: string }
  | { readonly to: 'buffer'; readonly index: number };

export interface Streams {
  /** The index of a buffer, or null for the keyboard. */
  readonly input: number | null;
  /** It takes the keyboard's place, after `< /dev/zero`. */
  readonly device?: string;
  readonly output: Sink;
  readonly errors: Sink;
}

export const TERMINAL: Streams = { input: null, output: { to: 'screen' }, errors: { to: 'screen' } };

/** `name` is $0, and `args` are $1 and so on. A typed line has the depth 0. */
export interface Script {
  readonly immutable: true;
  readonly name: string;
  /** $BASH_SOURCE */
  readonly file: string;
  readonly args: readonly string[];
  readonly depth: number;
}

/** A node that has begun. When it ends, the job's buffers and scopes are cut back to these lengths. */
export interface ShellStackFrame {
  readonly node: Node;
  streams: Streams;
  script: Script;
  readonly buffers: number;
  readonly scopes: number;
  /** The next item, stage or value of the loop. In `if` and `while`, it is odd while the condition runs. */
  at: number;
  /** A command first runs its substitutions, one after the other. */
  expansion: Expansion | null;
  /** $? before the first of them, and after each. A pipe keeps those of its stages here, and `while` that of its body. */
  readonly statuses: number[];
  /** When `time` began. */
  since?: Instant;
  /** Its words, once they are expanded. */
  values: { readonly immutable: true; readonly all: readonly string[] } | null;
}

export interface Expansion {
  readonly immutable: true;
  /** After brace expansion. */
  readonly words: readonly Word[];
  /** The output of each is in the buffer of the same number, counted from the frame's first. */
  readonly substitutions: readonly Node[];
}

/** A file of `tail -f`, and how much of it has been printed. */
export interface FollowedFile {
  readonly name: string;
  readonly path: string;
  length: number;
}

export type Wait =
  | { readonly for: 'redis-cli' | 'redis-benchmark' }
  /** `status` is $? afterwards. */
  | { readonly for: 'sleep'; readonly seconds: number; readonly status: number }
  /** This start is tried again when its timer fires. */
  | { readonly for: 'shutdown'; readonly name: string; readonly args: readonly string[] }
  | { readonly for: 'server'; readonly program: string; readonly pid: number }
  /** `shown` is the name in the latest heading. */
  | { readonly for: 'tail'; readonly files: readonly FollowedFile[]; shown: string }
  | { readonly for: 'editor'; readonly path: string; readonly text: string };

export interface ShellJob {
  /** The key of its timers. */
  readonly id: number;
  /** Its number, as in `kill %1`, and its pid once that is known; null in the foreground. */
  background: { readonly number: number; pid: number | null } | null;
  /** The innermost is last. */
  frames: ShellStackFrame[];
  /** The scopes of the subshells that it is in. Without one, it uses the terminal's scope. */
  readonly scopes: Scope[];
  /** The text of pipes, substitutions and here-documents. */
  readonly buffers: string[];
  waits: Wait | null;
  /** The streams of the program that it waits for. */
  streams: Streams;
  steps: number;
  /** T19. Set if its line was typed in an earlier release. */
  readonly shellRules: number | undefined;
  /** The note of its line. */
  readonly cause: NoteNumber;
}

/** A typed line, or what runs for it. */
export interface LineRules {
  readonly shellRules?: number | undefined;
}

/** T19. Whether the line was typed in a release before those rules. */
export const isBefore = (rules: number, { shellRules }: LineRules): boolean =>
  shellRules !== undefined && shellRules < rules;
