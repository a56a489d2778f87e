// Every command of Redis 7.0.15 that a plain server knows: those of the catalogue, and stand-ins for
// the others. A stand-in checks names, arguments and keys like any command, and then answers that it
// is not simulated. Source: SPEC C62; the command table.
import { notSimulated } from '../render';
import type { Reply } from '../reply';
import { commandSpecs } from '../specs/all';
import type { CommandSpec } from '../specs/parse';
import type { ServerProcess } from '../state';
import * as catalogue from './catalogue';
import { command } from './table';
import type { Command, Library } from './table';

/** C62. HELP of a container is answered, too. */
function standIn({ name, subcommands }: CommandSpec): Command<ServerProcess> {
  const [container = '', sub] = name.split('|');
  const reply: Reply =
    sub === 'help'
      ? { type: 'help', command: container }
      : notSimulated(name.toUpperCase().replace('|', ' '));
  const found = command<ServerProcess>(name, () => reply);
  return subcommands.length === 0 ? found : { ...found, subcommands: {} };
}

/** A stand-in for every command and subcommand, by full name. It is only used if no simulated command has that name. */
export const standIns: ReadonlyMap<string, Command<ServerProcess>> = new Map(
  [...commandSpecs.values()]
    .flatMap((spec) => [spec, ...spec.subcommands])
    .map((spec) => [spec.name, standIn(spec)]),
);

export const everyCommand: Readonly<Library> = new Map([
  ...standIns,
  ...Object.values(catalogue)
    .flat()
    .map((each) => [each.name, each] as const),
]);
