// Translates an action for the other of two compared clusters, whose version may need other commands for it.
// Pure.
import type { Action } from '../../engine/record.ts';
import {
  canShareCluster,
  cancelOrder,
  migratesAtomically,
  migrationOrder,
} from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import type { Note, ServerView } from '../../story/state/run.ts';
import { operatorAction } from './offer.ts';
import { MOVE_SLOTS } from './shellLines.ts';
import { hasSlot } from '../../runs/slotRanges.ts';

/** The state of one of two compared clusters, as far as translating an action between them needs it. */
export interface ComparedCluster {
  /** The version that the world has, or is upgraded to. */
  readonly version: Version;
  readonly servers: readonly Pick<ServerView, 'name' | 'id' | 'version' | 'slots'>[];
  readonly notes: readonly Note[];
}

type Command = Extract<Action, { type: 'command' }>;

const migrationsAt = (name: string, { notes }: ComparedCluster) =>
  notes.flatMap((note) => (note.type === 'slotMigrationStarted' && note.process === name ? [note] : []));

/**
 * Parses a command that starts or cancels an atomic migration into its source, target and slot ranges. A
 * cancel has no ranges. Returns null for any other command.
 */
function parseMigrationCommand({ id, argv }: Command, own: ComparedCluster, at: number) {
  const line = argv.join(' ');
  const [, pulled] = /^CLUSTER MIGRATION IMPORT((?: \d+ \d+)+)$/i.exec(line) ?? [];
  const [, pushed, target] = /^CLUSTER MIGRATESLOTS SLOTSRANGE((?: \d+ \d+)+) NODE (\w+)$/i.exec(line) ?? [];
  const ranges = [...(pulled ?? pushed ?? '').matchAll(/(\d+) (\d+)/g)].map(([, a, b]) => [
    Number(a),
    Number(b),
  ]);
  if (pushed) return { from: id, to: own.servers.find((node) => node.id === target)?.name, ranges };
  if (pulled) {
    const slot = ranges[0]?.[0] ?? 0;
    const past = migrationsAt(id, own).find(
      (note) => note.at >= at && Number.parseInt(note.slots, 10) === slot,
    );
    const owner = own.servers.find(({ slots }) => hasSlot(slots, slot));
    return { from: past?.from ?? owner?.name, to: id, ranges };
  }
  if (!/^CLUSTER (MIGRATION CANCEL ALL|CANCELSLOTMIGRATIONS)$/i.test(line)) return null;
  const running = migrationsAt(id, own).findLast((note) => note.at <= at);
  return { from: running?.from, to: running?.to, ranges };
}

function translateCommand(
  command: Command,
  own: ComparedCluster,
  other: ComparedCluster,
  at: number,
): Action {
  const migration = parseMigrationCommand(command, own, at);
  const endsIn = ({ servers }: ComparedCluster) =>
    [migration?.from, migration?.to].map((name) => servers.find((node) => node.name === name));
  const [from, to] = endsIn(own);
  const [source, target] = endsIn(other);
  if (!migration || !from || !to || !source || !target || !migratesAtomically(from, to)) return command;
  const { ranges } = migration;
  const orderOf = (a: typeof from, b: typeof to) =>
    ranges.length > 0 ? migrationOrder(a, b, ranges) : cancelOrder(a, b);
  if (orderOf(from, to).id !== command.id) return command; // its own world refuses it
  if (migratesAtomically(source, target)) return { ...command, ...orderOf(source, target) };
  if (ranges.length === 0) return command;
  const slots = ranges.map((range) => range.join('-')).join();
  return operatorAction(MOVE_SLOTS, from.name, slots, '--cluster-from', from.name, '--cluster-to', to.name);
}

/** Replaces the version in a restart or add action with `version`, if the two cannot share a cluster. */
export function withCompatibleVersion(action: Action, version: Version): Action {
  if ((action.type !== 'restart' && action.type !== 'add') || !action.version) return action;
  return canShareCluster([action.version, version]) ? action : { ...action, version };
}

/**
 * Returns the equivalent in the cluster `other` of an action in `own`. An atomic migration is started or
 * cancelled with the other version's command, or else moves key by key. `at` is the action's instant if it
 * has already happened in `own`.
 */
export function translateAction(
  action: Action,
  own: ComparedCluster,
  other: ComparedCluster,
  at = Infinity,
): Action {
  if (action.type === 'command') return translateCommand(action, own, other, at);
  return withCompatibleVersion(action, other.version);
}
