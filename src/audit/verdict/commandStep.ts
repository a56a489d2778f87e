// The type of a command that the audit tells the user to run. Boundary: types only.

export type Cli = 'redis-cli' | 'valkey-cli';

/**
 * A command for the user to run, and where to run it. A list of them is in the order in which to run them.
 */
export interface CommandStep {
  /**
   * The server's name, or its address if it has no known name. If null, the command itself shows where it
   * runs: see `promptOf`.
   */
  readonly on: string | null;
  /** The server's address, if the pasted output has it and it differs from the name. */
  readonly address?: string;
  /** Set if the command is sent in order to learn whether the server runs. */
  readonly mayBeDead?: true;
  readonly argv: readonly string[];
}
