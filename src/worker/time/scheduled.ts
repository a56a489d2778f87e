// The actions that a preset has scheduled, such as its cut. They are part of the world, so a person's commands do not drop them.
// Boundary: a run counts as a preset if it was opened with exactly the actions of one. A stored run with others has none scheduled,
// unless it is opened as scheduled, like the transcript of a figure.
import type { Action, TimedAction } from '../../engine/record';
import { presets } from '../../runs/share/presets';
import type { Branches, Outlasts } from '../../runs/timeline';

const printed = (actions: readonly TimedAction[]): string =>
  JSON.stringify(actions.map(({ at, action }) => [at, Object.entries(action).toSorted(byName)]));

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

/** Commands, typed lines and new servers. A fault of a person's own takes the place of the preset's. */
const keeping: ReadonlySet<Action['type']> = new Set([
  'command',
  'operate',
  'type',
  'save',
  'interrupt',
  'hangup',
  'add',
]);

export const keepsScheduled = ({ type }: Action): boolean => keeping.has(type);

/** A person's workload takes the place of a scheduled one only if both set the same thing, such as the rate. */
const leavesAlone = (action: Action, later: Action): boolean =>
  action.type === 'workload' &&
  (later.type !== 'workload' || Object.keys(action).every((field) => field === 'type' || !(field in later)));

/** `branches` are those of the run in front: one that is compared with it also begins with the person's actions so far. */
export function outlastsIn({ all: [root], given }: Branches, isScheduled = false): Outlasts {
  const actions = root?.actions.slice(0, given) ?? [];
  const opened = printed(actions);
  const isPreset = presets.some(({ timeline }) => printed(timeline) === opened);
  const all = isScheduled ? actions : isPreset ? presets.flatMap(({ timeline }) => timeline) : [];
  const scheduled = new Set(all.map((timed) => printed([timed])));
  return (later, action) =>
    (keepsScheduled(action) || leavesAlone(action, later.action)) && scheduled.has(printed([later]));
}
