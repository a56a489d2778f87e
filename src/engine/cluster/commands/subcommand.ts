// What every file of subcommands needs: the shape of an entry, and finding the node that an argument names.
// Source: clusterLookupNode, getSlotOrReply; SPEC S21.
import type { Optional } from '../../kernel/optional.ts';
import { parseLong } from '../../server/commands/integers.ts';
import { command } from '../../server/commands/table.ts';
import type { Call, Command } from '../../server/commands/table.ts';
import { refusal, wrongArity } from '../../server/render.ts';
import type { Reply } from '../../server/reply.ts';
import { error } from '../../server/reply.ts';
import type { NodeState } from '../cluster.ts';
import { NOBODY, SLOTS } from '../slots.ts';

export type NodeCall = Call<NodeState>;
export type NodeCommand = Command<NodeState>;

export const subcommand = (name: string, run: (call: NodeCall) => Reply | null): NodeCommand =>
  command(`cluster|${name}`, run);

/** Returns a function that runs the command of this name in an optional part. */
export const runnerIn =
  (part: Optional<{ readonly commands: readonly NodeCommand[] }>, name: string) =>
  (call: NodeCall): Reply | null => {
    const found = part.get().commands.find((each) => each.name === name);
    if (!found) throw new Error(`the optional part has no command ${name}`);
    return found.run(call);
  };

/** Builds the command CLUSTER from these subcommands. Its arity forbids a call without one. */
export const clusterCommandOf = (subcommands: readonly NodeCommand[]): NodeCommand => ({
  ...command<NodeState>('cluster', () => wrongArity('cluster')),
  subcommands: Object.fromEntries(subcommands.map((each) => [each.name, each])),
});

/** Returns the interned id of the known node whose node ID is `text`, or NOBODY. */
export function nodeNamed({ process: { cluster }, out }: NodeCall, text: string): number {
  return cluster.table.members.ids.find((id) => out.textOf(id) === text) ?? NOBODY;
}

export const unknownNode = (text: string): Reply => refusal`ERR Unknown node ${text}`;

/** A slot's number, or null for anything else. */
export function parseSlot(text: string): number | null {
  const given = parseLong(text);
  return given === null || given < 0n || given >= BigInt(SLOTS) ? null : Number(given);
}

export const INVALID_SLOT = error('ERR Invalid or out of range slot');
export const SYNTAX_ERROR = error('ERR syntax error');

/** The error of a subcommand that does not take this number of arguments, though its arity allows them. */
export const wrongArguments = (argv: readonly string[]): Reply =>
  refusal`ERR unknown subcommand or wrong number of arguments for '${argv[1]?.slice(0, 128)}'. Try CLUSTER HELP.`;
