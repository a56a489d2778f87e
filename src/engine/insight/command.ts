// What a client knows of a command before it sends it. Source: SPEC C22, C70.
import { firstKey } from '../client/keys';
import { readSpec } from '../server/specs/parse';

export interface CommandQuestion {
  readonly kind: 'command';
  readonly argv: readonly string[];
}

export interface SeenCommand {
  readonly kind: 'command';
  readonly isKnown: boolean;
  readonly isBlocking: boolean;
  /** Its first key. */
  readonly key: string | null;
}

export function readCommand({ argv }: CommandQuestion): SeenCommand {
  const [name = ''] = argv;
  const spec = /^[\w-]+$/.test(name) ? readSpec(name) : null;
  const isBlocking = spec?.flags.includes('blocking') ?? false;
  return { kind: 'command', isKnown: spec !== null, isBlocking, key: spec && firstKey(argv) };
}
