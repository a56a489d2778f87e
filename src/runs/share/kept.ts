// The run as it is saved for the next visit: its triple with all branches, in the format of a shared run, read by the same
// schema. Boundary: printRun.ts writes it, and the page stores it.
import type { PrintedBranch } from '../timeline';
import { authoredIn } from './authored';
import type { AuthoredFields } from './authored';
import { presetNamed } from './presets';
import { isRefusal, limits } from './refusal';
import { readRun } from './run';
import type { SharedRun } from './run';

export interface KeptRun
  extends AuthoredFields, Pick<SharedRun, 'rules' | 'config' | 'seed' | 'at' | 'hash'> {
  readonly preset: string | null;
  readonly current: number;
  /** How many of the first branch's actions came from the preset or link, and not from the user. */
  readonly given: number;
  readonly branches: readonly PrintedBranch[];
  /** When a person last acted in the run, in Unix milliseconds. Releases before 1.1 did not record that. */
  readonly actedAt?: number;
  /** The second run, if the user was comparing two worlds. */
  readonly beside?: KeptRun;
}

/** Parses a stored run. Returns null if the text is none, or one that the present engine cannot run. */
export function readKept(text: string): KeptRun | null {
  try {
    const given = JSON.parse(text) as Readonly<Record<string, unknown>>;
    const run = readRun({ ...given, timeline: [] });
    if (isRefusal(run) || !Array.isArray(given['branches'])) return null;
    const branches: PrintedBranch[] = [];
    const lengths = new Map<number, number>();
    for (const each of given['branches'] as readonly unknown[]) {
      const branch = readBranch(each, given, lengths);
      if (!branch) return null;
      branches.push(branch);
      lengths.set(branch.id, branch.shared + branch.own.length);
    }
    const { preset, current, actedAt } = given;
    if (typeof current !== 'number' || !lengths.has(current)) return null;
    if (branches.reduce((sum, { own }) => sum + own.length, 0) > limits.actions) return null;
    const { rules, config, seed, at, hash } = run;
    const named = typeof preset === 'string' ? preset : null;
    const most = branches[0]?.own.length ?? 0;
    const count = isCount(given['given']) ? given['given'] : (presetNamed(named ?? '')?.timeline.length ?? 0);
    const beside = typeof given['comparedWith'] === 'string' ? readKept(given['comparedWith']) : null;
    const own = {
      rules,
      config,
      seed,
      at,
      hash,
      preset: named,
      current,
      given: Math.min(most, count),
      branches,
      ...(isCount(actedAt) && { actedAt }),
      ...authoredIn(run),
    };
    return beside ? { ...own, beside } : own;
  } catch {
    return null;
  }
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/**
 * Parses a stored branch, or returns null if it is invalid. `lengths` are the numbers of actions of the
 * earlier branches, by id.
 */
function readBranch(
  value: unknown,
  given: Readonly<Record<string, unknown>>,
  lengths: ReadonlyMap<number, number>,
): PrintedBranch | null {
  const { id, parent, name, shared, forkedAt, own } = value as Readonly<Record<string, unknown>>;
  if (!isCount(id) || !isCount(shared) || !isCount(forkedAt) || typeof name !== 'string') return null;
  if (lengths.has(id) || forkedAt > limits.instantUs) return null;
  const isRoot = parent === null && lengths.size === 0 && shared === 0;
  const isChild = typeof parent === 'number' && shared <= (lengths.get(parent) ?? -1);
  if (!isRoot && !isChild) return null;
  const run = readRun({ ...given, timeline: own });
  if (isRefusal(run)) return null;
  return {
    id,
    parent: isRoot ? null : parent,
    name: name.slice(0, 60),
    shared,
    forkedAt,
    own: run.timeline,
  };
}
