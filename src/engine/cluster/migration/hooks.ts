// How a node reaches atomic slot migration, which comes with the optional part `migration`.
// Boundary: a node that has nothing to do with a migration never asks for that part.
import { optional } from '../../kernel/optional.ts';
import type { Input, NoteNumber, Outbox } from '../../kernel/process.ts';
import { command } from '../../server/commands/table.ts';
import type { Reply } from '../../server/reply.ts';
import type { NodeState } from '../cluster.ts';
import { runnerIn, subcommand } from '../commands/subcommand.ts';
import type { NodeCommand } from '../commands/subcommand.ts';

export const SNAPSHOT_TIMER = 'slotSnapshot';

export interface MigrationHooks {
  /** The commands and subcommands that start, list and cancel migrations. */
  readonly commands: readonly NodeCommand[];
  takeInput(node: NodeState, input: Input, out: Outbox): boolean;
  stepMigrations(node: NodeState, out: Outbox): void;
  cronForMigrations(node: NodeState, out: Outbox): void;
  onSnapshotTimer(node: NodeState, out: Outbox): void;
  onSlotsLost(node: NodeState, claimed: NoteNumber, out: Outbox): void;
  onManualFailover(node: NodeState, cause: NoteNumber, out: Outbox): void;
  onFlushed(node: NodeState, detail: string, cause: NoteNumber, out: Outbox): void;
  onCopied(node: NodeState): void;
  objectionToSetSlot(node: NodeState, slot: number): Reply | null;
}

export const optionalMigration = optional<MigrationHooks>('migration');

/** Returns the hooks if the node has or had a migration, or holds the keys of one. Otherwise returns null. */
export const migrationHooksOf = ({ cluster, server }: NodeState): MigrationHooks | null =>
  cluster.migrations === null && server.dataset.imports === undefined ? null : optionalMigration.get();

/** Handles input on the client port if it belongs to a migration or opens one, and returns whether it did. */
export function takeMigrationInput(node: NodeState, input: Input, out: Outbox): boolean {
  const isOpening = input.type === 'message' && 'opens' in input.message;
  return (isOpening ? optionalMigration.get() : migrationHooksOf(node))?.takeInput(node, input, out) ?? false;
}

export const migrationSubcommands: readonly NodeCommand[] = [
  'migration',
  'migrateslots',
  'cancelslotmigrations',
  'getslotmigrations',
  'syncslots',
].map((name) => subcommand(name, runnerIn(optionalMigration, name)));

export const trimSlotsCommand: NodeCommand = command('trimslots', runnerIn(optionalMigration, 'trimslots'));
