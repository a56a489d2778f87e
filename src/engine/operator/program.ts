// What an operator does, as programs: generators that yield one wish at a time and get its outcome back.
// A program keeps no state of its own: it is run again from its beginning over the outcomes so far, so that a checkpoint
// holds only those. Whatever it is handed is read-only. Source: the shape of redis-cli's cluster manager, one command at a time.
import type { Address } from '../kernel/process';
import type { Reply } from '../server/reply';
import type { ConversionOrder, ConversionStep, ShardPlan } from './host';
import type { FoundNode, ReshardItem, SlotChange } from './nodes';
import type { CommandLine, Options } from './options';
import type { Share } from './shares';
import type { Version } from '../versions';

/** An effect that a program yields. Its outcome is named after the arrow. */
export type Step =
  /** A new connection to the node there → '' when it is open, or why it is not. */
  | { readonly type: 'connect'; readonly to: Address }
  /** A command for the node there → its Reply, or null when the connection is lost: it stays so until the next `connect`. */
  | { readonly type: 'ask'; readonly to: Address; readonly argv: readonly string[] }
  /** The IP address of a host → string. */
  | { readonly type: 'resolve'; readonly host: string }
  /** Text for the person, without a line end of its own → null. */
  | { readonly type: 'say'; readonly text: string }
  | { readonly type: 'sleep'; readonly seconds: number }
  /** An integer in [0, below) → number. redis-cli seeds its generator with the time: within a second it draws the same. */
  | { readonly type: 'draw'; readonly below: number }
  /** So many characters at most of the line that the person typed, its end included; null when nobody types → string | null. */
  | { readonly type: 'read'; readonly most: number }
  /** redis-cli ends here, with exit code 1. */
  | { readonly type: 'exit' }
  /** The calls of host.ts → their results. */
  | { readonly type: 'hasSaved' | 'startNodes' }
  | { readonly type: 'report'; readonly step: ConversionStep; readonly slots: number }
  /** A part of the work that is remembered by its result alone → that result. */
  | { readonly type: 'run'; readonly program: ProgramName; readonly input: unknown };

export type Program<Result> = Generator<Step, Result, unknown>;

/** Programs that others run by name: input and result are plain data. */
export interface Programs {
  main: { input: CommandLine; result: Ending };
  moveRange: { input: CommandLine; result: Ending };
  scaleOut: { input: CommandLine; result: Ending };
  scaleIn: { input: CommandLine; result: Ending };
  /** A text says why it cannot work. */
  planScaleIn: { input: { readonly at: Address; readonly options: Options }; result: ScaleInPlan | string };
  removeNodes: { input: { readonly plan: ScaleInPlan; readonly version: Version }; result: null };
  makeCluster: { input: ConversionOrder; result: Ending };
  joinNodes: { input: { readonly plan: ShardPlan; readonly version: Version }; result: null };
  closeSlots: Programs['joinNodes'];
  awaitReply: {
    input: {
      readonly at: Address;
      readonly argv: readonly string[];
      readonly all: readonly Address[];
      readonly signs: readonly string[];
      readonly lack: string;
    };
    result: null;
  };
  planScaleOut: {
    input: { readonly at: Address; readonly entry: Address; readonly options: Options };
    result: ScaleOutPlan | null;
  };
  /** true, or why the new master cannot take slots. */
  awaitNewMaster: { input: ScaleOutPlan; result: string | true };
  /** Reads one node; null: it cannot be read, and that has been said where redis-cli says it. */
  loadNode: { input: LoadNode; result: LoadedNode | null };
  /** How the node there sees all slots, as one text to compare; null when it does not answer or knows none. */
  signature: { input: { readonly at: Address }; result: string | null };
  /** Waits for the nodes to agree, but not for ever → whether they do. */
  awaitJoin: { input: { readonly nodes: readonly Address[]; readonly version: Version }; result: boolean };
  /** true, or how many slots had moved when one failed. */
  moveBatch: { input: MoveSlots; result: number | true };
  migrateRanges: { input: MigrateRanges; result: string | true };
  watchMigration: { input: MigrateRanges; result: string | true | null };
  importRanges: { input: MigrateRanges; result: string | true };
  watchImport: { input: { readonly target: FoundNode; readonly id: string }; result: string | true | null };
  improveAffinity: {
    input: { readonly planned: readonly FoundNode[]; readonly version: Version };
    result: FoundNode[];
  };
  moveSlot: { input: MoveSlot; result: string | true };
  fixOpenSlot: { input: FixSlot; result: FixResult };
  tableOrder: { input: { readonly keys: readonly string[]; readonly version: Version }; result: string[] };
  holdersOf: {
    input: { readonly masters: readonly FoundNode[]; readonly slots: readonly number[] };
    result: SlotKeyHolders[] | null;
  };
  coverBatch: {
    input: {
      readonly held: readonly SlotKeyHolders[];
      readonly masters: readonly FoundNode[];
      readonly options: Options;
    };
    result: FixResult;
  };
  searchOwners: {
    input: {
      readonly masters: readonly FoundNode[];
      readonly slots: readonly number[];
      readonly options: Options;
    };
    result: OwnersFound;
  };
}
export type ProgramName = keyof Programs;

/** Whether it went well. O14: 'failedWithZero' did not, although the exit code is 0. */
export type Ending = boolean | 'failedWithZero';

export interface MigrateRanges {
  readonly source: FoundNode;
  readonly target: FoundNode;
  /** The ranges as the source prints them, and the number of their slots. */
  readonly text: string;
  readonly count: number;
  /** Says a dot for each look at it. */
  readonly dots: boolean;
}

export interface ScaleOutPlan {
  readonly target: FoundNode;
  /** All other nodes that answer. */
  readonly others: readonly FoundNode[];
  readonly moves: readonly SlotMove[];
}

export interface SlotMove extends Share {
  /** The end that begins an atomic migration. With null, the slots move key by key. */
  readonly starter: 'source' | 'target' | null;
}

export interface ScaleInPlan {
  /** The replicas, then their master. */
  readonly leaving: readonly FoundNode[];
  readonly staying: readonly FoundNode[];
  readonly moves: readonly (SlotMove & { readonly target: FoundNode })[];
}

export interface LoadNode {
  readonly at: Address;
  /** The node that was named first must be a cluster node, and names its friends. One that is to join must be empty as well. */
  readonly as: 'first' | 'friend' | 'newcomer';
}

export interface LoadedNode {
  readonly node: FoundNode;
  readonly friends: readonly FoundNode[];
}

/**
 * The result of a fix: whether it went well, and what redis-cli knows to have changed since it read the
 * nodes.
 */
export interface FixResult {
  readonly ok: boolean;
  readonly changes: readonly SlotChange[];
}

/** A slot, and which of the masters have keys of it: their places among them. */
export interface SlotKeyHolders {
  readonly slot: number;
  readonly holders: readonly number[];
}

export interface OwnersFound {
  /** Slots that still have several owners. */
  readonly several: number;
  /** Whether the last slot with several owners has one now; null: there was none. */
  readonly fixed: boolean | null;
  /** One could not be fixed, and the search ends there. */
  readonly failed: boolean;
}

export interface MoveSlot {
  readonly source: FoundNode;
  readonly target: FoundNode;
  readonly slot: number;
  /** Every master, so that each can be told who has the slot now. */
  readonly masters: readonly FoundNode[];
  readonly options: Options;
  /** Says each slot and a dot for each key. */
  readonly verbose: boolean;
  /** Moves keys only: no slot is opened and nobody is told. */
  readonly cold: boolean;
}

export interface MoveSlots {
  readonly items: readonly ReshardItem[];
  readonly target: FoundNode;
  readonly masters: readonly FoundNode[];
  readonly options: Options;
  /** Of rebalance: one mark for each slot instead of a line. */
  readonly marks: boolean;
  /** Not even the marks are printed. */
  readonly quiet?: true;
}

export interface FixSlot {
  readonly slot: number;
  readonly nodes: readonly FoundNode[];
  readonly options: Options;
}

export function* ask(to: Address, ...argv: readonly string[]): Program<Reply | null> {
  return (yield { type: 'ask', to: { ip: to.ip, port: to.port }, argv }) as Reply | null;
}

export function* say(text: string): Program<void> {
  yield { type: 'say', text };
}

export function* sleep(seconds: number): Program<void> {
  yield { type: 'sleep', seconds };
}

export function* draw(below: number): Program<number> {
  return (yield { type: 'draw', below }) as number;
}

export function* read(most: number): Program<string | null> {
  return (yield { type: 'read', most }) as string | null;
}

export function* exit(): Program<void> {
  yield { type: 'exit' };
}

export function* run<N extends ProgramName>(
  program: N,
  input: Programs[N]['input'],
): Program<Programs[N]['result']> {
  return (yield { type: 'run', program, input }) as Programs[N]['result'];
}

/** Sends a command and returns its reply. An error is printed as redis-cli prints it, and gives null. */
export function* expectReply(to: Address, ...argv: readonly string[]): Program<Reply | null> {
  const reply = yield* ask(to, ...argv);
  if (reply?.type !== 'error') return reply;
  yield* sayError(to, reply.text);
  return null;
}

export const sayError = ({ ip, port }: Address, text: string): Program<void> =>
  say(`Node ${ip}:${port} replied with error:\n${text}\n`);

/**
 * Asks for consent, which only a line that begins with `yes` gives: redis-cli reads four characters and looks
 * at three.
 */
export function* confirm(question: string): Program<boolean> {
  yield* say(`${question} (type 'yes' to accept): `);
  return (yield* read(4))?.slice(0, 3) === 'yes';
}
