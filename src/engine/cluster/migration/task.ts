// The atomic slot migrations of a node: questions about them and their slots. Source: SPEC A1, A9.
// Boundary: source.ts and target.ts move a task on, and ending.ts ends it.
import type { Instant } from '../../kernel/time.ts';
import type { Range } from '../../server/keyspace/dataset.ts';
import type { ClusterState } from '../cluster.ts';
import { eachPiece, eachRange } from '../slots.ts';
import type { SlotSet } from '../slots.ts';
import type { Phase, Snapshot, Task } from './shapes.ts';

const NONE: readonly Task[] = [];

/** Returns the migrations of a node that are not over, the newest first. */
export const tasksOf = ({ migrations }: ClusterState): readonly Task[] => migrations?.current ?? NONE;

export function enter(task: Task, phase: Phase, now: Instant): void {
  task.phase = phase;
  task.changedAt = now;
}

export function rangesOf(slots: SlotSet): Range[] {
  const ranges: Range[] = [];
  eachRange(slots, (first, last) => void ranges.push([first, last]));
  return ranges;
}

export const rangesText = (ranges: readonly Range[]): string =>
  ranges.map(([first, last]) => `${first}-${last}`).join(' ');

/** The owners of these slots in this node's map, each once. NOBODY stands for slots without one. */
export function ownersOf({ ownership }: ClusterState, slots: SlotSet): number[] {
  const owners = new Set<number>();
  eachPiece(ownership, slots, (_first, _last, owner) => void owners.add(owner));
  return [...owners];
}

/** How many keys the child has written by now. It rests after each one. */
export const keysWritten = ({ entries, startedAt, endsAt }: Snapshot, now: number): number =>
  Math.min(entries.length, Math.floor((entries.length * (now - startedAt)) / (endsAt - startedAt)) + 1);
