// The state of an operator: the jobs at hand with the outcomes they have had so far. Plain data.
import type { Address, ConnectionId, NoteNumber } from '../kernel/process';
import { NO_NOTE } from '../kernel/process';
import type { ProgramName } from './program';

/** O10. The first word of the operator's command that moves chosen slots. */
export const MOVE_SLOTS = 'move-slots';
/** O16. The first word of the command that adds a master. */
export const SCALE_OUT = 'scale-out';

/** O17. The first word of the command that turns a deployment into a cluster. */
export const MAKE_CLUSTER = 'make-cluster';
/** O18. The first word of the command that removes a master. */
export const SCALE_IN = 'scale-in';
/** The prefix of a printed line that is a command, as a person would type it. */
export const ECHO = '$ ';

const ownPrograms: ReadonlyMap<string | undefined, ProgramName> = new Map([
  [MOVE_SLOTS, 'moveRange'],
  [SCALE_OUT, 'scaleOut'],
  [SCALE_IN, 'scaleIn'],
  [MAKE_CLUSTER, 'makeCluster'],
]);

/** The program for a word that is ours, and no subcommand of redis-cli. */
export const ownProgram = (word: string | undefined): ProgramName | null => ownPrograms.get(word) ?? null;

export interface Job {
  readonly program: ProgramName;
  readonly input: unknown;
  /** The outcome of every wish so far, in order. */
  readonly outcomes: unknown[];
}

export interface OperatorState {
  readonly kind: 'operator';
  /** The innermost is last; none = at rest. */
  jobs: Job[];
  /** What the person will type when asked; with nothing left somebody who is there is waited for. */
  answers: string[];
  /** What is left of the line that was typed last. */
  unread: string;
  interactive: boolean;
  /** It waits for an answer to this. */
  asks: boolean;
  question: string;
  /** Text that has no line end yet. */
  line: string;
  readonly connections: Map<string, { readonly to: Address; readonly id: ConnectionId }>;
  /** Whose answer it waits for. */
  awaiting: ConnectionId | null;
  /** What chance has given in this second. */
  drawn: { readonly second: number; readonly value: number } | null;
  /** The note of the action that began it. */
  cause: NoteNumber;
}

export const createOperator = (): OperatorState => ({
  kind: 'operator',
  jobs: [],
  answers: [],
  unread: '',
  interactive: false,
  asks: false,
  question: '',
  line: '',
  connections: new Map(),
  awaiting: null,
  drawn: null,
  cause: NO_NOTE,
});

export const isAtWork = ({ jobs }: OperatorState): boolean => jobs.length > 0;
