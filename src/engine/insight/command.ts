// The keys of a command, as a client finds them before it sends it. Source: SPEC C22.
import { firstKey, keyPositionsOf, keysOf } from '../client/keys.ts';

export interface CommandQuestion {
  readonly kind: 'command';
  readonly argv: readonly string[];
}

export interface SeenCommand {
  readonly kind: 'command';
  /** The command's keys. The first decides the slot, and is known before the command is complete. */
  readonly keys: readonly string[];
  /** The indexes of all its keys in the arguments. */
  readonly positions: readonly number[];
}

export function readCommand({ argv }: CommandQuestion): SeenCommand {
  const first = firstKey(argv);
  const keys = first === null ? [] : [...new Set([first, ...keysOf(argv)])];
  return { kind: 'command', keys, positions: keyPositionsOf(argv) };
}
