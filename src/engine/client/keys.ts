// Which argument of a command decides its slot. Source: SPEC C22; the key positions of COMMAND, which clients ask for.
// Boundary: an unknown command has no keys and goes to any node.
import { keySlot } from '../server/keyspace/slot.ts';
import { commandSpecs } from '../server/specs/all.ts';
import { findKeys } from '../server/specs/keys.ts';
import { mayWrite } from '../server/specs/parse.ts';
import type { CommandSpec } from '../server/specs/parse.ts';

const specOf = (name: string): CommandSpec | null => commandSpecs.get(name.toLowerCase()) ?? null;

/** The first key, or null for a command without keys. */
export function firstKey(argv: readonly string[]): string | null {
  const command = specOf(argv[0] ?? '');
  if (command === null) return null;
  const spec = command.subcommands.length === 0 ? command : subcommandOf(command, argv[1]);
  // MIGRATE with KEYS has an empty word in the place of its key.
  const at = spec.keys[0] > 0 && argv[spec.keys[0]] !== '' ? spec.keys[0] : findKeys(spec, argv)[0]?.position;
  return at === undefined ? null : (argv[at] ?? null);
}

/** Returns the indexes of a command's keys in its arguments. */
export function keyPositionsOf(argv: readonly string[]): number[] {
  const command = specOf(argv[0] ?? '');
  return command ? findKeys(subcommandOf(command, argv[1]), argv).map(({ position }) => position) : [];
}

/** The most keys of one command that a picture has room for. */
const MAX_SHOWN_KEYS = 8;

/**
 * Returns a command's distinct keys, at most MAX_SHOWN_KEYS. If they span slots, one of another slot than the
 * first is always among them, since it is the reason for a CROSSSLOT.
 */
export function keysOf(argv: readonly string[]): string[] {
  const keys = [...new Set(keyPositionsOf(argv).flatMap((position) => argv[position] ?? []))];
  if (keys.length <= MAX_SHOWN_KEYS) return keys;
  const slot = keySlot(keys[0] ?? '');
  const last = Math.max(
    MAX_SHOWN_KEYS - 1,
    keys.findIndex((key) => keySlot(key) !== slot),
  );
  return keys.filter((_, at) => at < MAX_SHOWN_KEYS - 1 || at === last);
}

/** Returns `keys` for the context of a note outside a cluster, where a single key is left out. */
export function severalKeysOf(argv: readonly string[]): { readonly keys?: readonly string[] } {
  const keys = keysOf(argv);
  return keys.length > 1 ? { keys } : {};
}

/** Whether the command may change something. */
export const isWrite = (argv: readonly string[]): boolean => mayWrite(specOf(argv[0] ?? ''));

/** Whether a command only reads, so that a replica may answer it. */
export const isRead = (argv: readonly string[]): boolean =>
  specOf(argv[0] ?? '')?.flags.includes('readonly') === true;

const subcommandOf = (container: CommandSpec, word = ''): CommandSpec =>
  container.subcommands.find(({ name }) => name === `${container.name}|${word.toLowerCase()}`) ?? container;
