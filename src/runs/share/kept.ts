// The run as it is saved for a reload or the next visit: its triple with all branches, in the format of a shared run,
// read by the same schema. Boundary: printRun.ts writes it, and the page stores it.
import type { PrintedBranch, PrintedBranches } from '../timeline/index.ts';
import { authoredIn } from './authored.ts';
import type { AuthoredFields } from './authored.ts';
import { presetNamed } from '../scenarios/presets.ts';
import { isCount, readBranches } from './readBranches.ts';
import { isRefusal } from './refusal.ts';
import { isObject, readRun } from './run.ts';
import type { SharedRun } from './run.ts';

export interface KeptRun
  extends
    AuthoredFields,
    Omit<PrintedBranches, 'all'>,
    Pick<SharedRun, 'rules' | 'config' | 'seed' | 'at' | 'hash' | 'view'> {
  readonly preset: string | null;
  readonly branches: readonly PrintedBranch[];
  /** When a person last acted in the run, in Unix milliseconds. Releases before 1.1 did not record that. */
  readonly actedAt?: number;
  /** The instant (µs) that the run showed when it began. Releases before 1.2 did not record that. */
  readonly from?: number;
  /** The rules number of the link or file from which the run began. It decides the default view. */
  readonly storedRules?: number;
  /** The indexes of the given actions that were copied from what a person did in the compared run. */
  readonly repeated?: readonly number[];
  /** In a changed copy of a run: the instants (µs) of the original's scripted actions. */
  readonly scripted?: readonly number[];
  /** The second run of a comparison. */
  readonly beside?: KeptRun;
}

/** Parses a stored run. Returns null if the text is none, or one that the present engine cannot run. */
export function readKept(text: string): KeptRun | null {
  try {
    const input: unknown = JSON.parse(text);
    if (!isObject(input)) return null;
    const run = readRun({ ...input, timeline: [] });
    if (isRefusal(run)) return null;
    const { actedAt, from, storedRules, repeated, scripted, comparedWith } = input;
    const preset = typeof input['preset'] === 'string' ? input['preset'] : null;
    const given = input['given'] ?? presetNamed(preset ?? '')?.timeline.length;
    const tree = readBranches({ ...input, all: input['branches'], given }, run);
    if (isRefusal(tree)) return null;
    const { all: branches, ...rest } = tree;
    const { rules, config, seed, at, hash, view } = run;
    const beside = typeof comparedWith === 'string' ? readKept(comparedWith) : null;
    return {
      rules,
      config,
      seed,
      at,
      hash,
      view,
      preset,
      branches,
      ...rest,
      ...(isCount(actedAt) && { actedAt }),
      ...(isCount(from) && { from }),
      ...(isCount(storedRules) && { storedRules }),
      ...(Array.isArray(repeated) && { repeated: repeated.filter(isCount) }),
      ...(Array.isArray(scripted) && { scripted: scripted.filter(isCount) }),
      ...authoredIn(run),
      ...(beside && { beside }),
    };
  } catch {
    return null;
  }
}
