// What a client knows of a command before it sends it. Source: SPEC C22, C70.
import { firstKey, keysOf } from '../client/keys';
import { readSpec } from '../server/specs/parse';

export interface CommandQuestion {
  readonly kind: 'command';
  readonly argv: readonly string[];
}

export interface SeenCommand {
  readonly kind: 'command';
  readonly isKnown: boolean;
  readonly isBlocking: boolean;
  /** The command's keys. The first decides the slot, and is known before the command is complete. */
  readonly keys: readonly string[];
}

export function readCommand({ argv }: CommandQuestion): SeenCommand {
  const [name = ''] = argv;
  const spec = /^[\w-]+$/.test(name) ? readSpec(name) : null;
  const isBlocking = spec?.flags.includes('blocking') ?? false;
  const first = firstKey(argv);
  const keys = first === null ? [] : [...new Set([first, ...keysOf(argv)])];
  return { kind: 'command', isKnown: spec !== null, isBlocking, keys };
}
