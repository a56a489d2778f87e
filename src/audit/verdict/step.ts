// A command that a person is told to run. Boundary: types only.

export type Cli = 'redis-cli' | 'valkey-cli';

/** A command that fixes something. Steps are in order. */
export interface CommandStep {
  /** A server's name, or an address that no name is known for. null: the command itself tells the place, as `promptOf` reads it. */
  readonly on: string | null;
  /** If a text has it, and it is not the name. */
  readonly address?: string;
  /** The server is asked in order to learn whether it runs. */
  readonly mayBeDead?: true;
  readonly argv: readonly string[];
}
