// Finds the command that a request names, and its keys. Source: SPEC C3; lookupCommand, getKeysFromCommand.
import type { Deployment } from '../deployment';
import { unknownCommand, unknownSubcommand, wrongArity } from '../render';
import type { Reply } from '../reply';
import type { ServerProcess } from '../state';
import type { CommandFlag } from '../specs/parse';
import type { Command } from './table';

/** A command under its full name: `get`, `client|list`. */
export interface Found<P extends ServerProcess> {
  readonly command: Command<P>;
  readonly name: string;
}

/** The parts of a deployment in which commands are found. */
export type Commands<P extends ServerProcess> = Pick<Deployment<P>, 'commands' | 'library'>;

/** What workloads send all the time, and what no deployment replaces: found without lowering the case of the word. */
const usual: ReadonlyMap<string, string> = new Map([
  ['GET', 'get'],
  ['SET', 'set'],
]);

/** C3. The command that the first words name, or an error. */
export function findCommand<P extends ServerProcess>(
  known: Commands<P>,
  argv: readonly string[],
): Found<P> | Reply {
  const name = usual.get(argv[0] ?? '');
  const command = name === undefined ? undefined : known.library.get(name);
  return name === undefined || command === undefined ? search(known, argv) : { command, name };
}

function search<P extends ServerProcess>(
  { commands, library }: Commands<P>,
  argv: readonly string[],
): Found<P> | Reply {
  const name = (argv[0] ?? '').toLowerCase();
  const known = own(commands, name) ?? library.get(name);
  const command = name.includes('|') ? undefined : known; // the full name of a subcommand is not a command
  if (command === undefined) return unknownCommand(argv);
  if (command.subcommands === undefined || argv[1] === undefined) return { command, name };
  const sub = argv[1].toLowerCase();
  const subcommand = own(command.subcommands, sub) ?? library.get(`${name}|${sub}`);
  if (subcommand === undefined) return unknownSubcommand(argv);
  return { command: subcommand, name: `${name}|${sub}` };
}

/** C3. Null if the command takes this number of arguments, else the error. */
export function wrongNumber<P extends ServerProcess>(
  { command: { arity }, name }: Found<P>,
  argv: readonly string[],
): Reply | null {
  const fits = arity < 0 ? argv.length >= -arity : argv.length === arity;
  return fits ? null : wrongArity(name);
}

const own = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(record, key) ? record[key] : undefined;

export const isReply = <P extends ServerProcess>(found: Found<P> | Reply): found is Reply => 'type' in found;

export const hasFlag = <P extends ServerProcess>({ command }: Found<P>, flag: CommandFlag): boolean =>
  command.flags.includes(flag);

/** The arguments that are keys, found by the command's own function or by its positions. */
export function keysOf(
  command: Pick<Command<ServerProcess>, 'keys' | 'keysOf'>,
  argv: readonly string[],
): readonly string[] {
  if (command.keysOf !== undefined) return command.keysOf(argv);
  const [first, last, step] = command.keys;
  if (first === 0) return [];
  if (first === last) return [argv[first] ?? ''];
  const end = last < 0 ? argv.length + last : last;
  const keys: string[] = [];
  for (let i = first; i <= end; i += step) keys.push(argv[i] ?? '');
  return keys;
}
