// Decides which of a preset's scheduled actions, such as its cut, are kept when the user acts before them.
// They are part of the world, so the user's commands do not drop them.
// Boundary: a run counts as a preset if it was opened with exactly a preset's actions. Any other run has no
// scheduled actions, unless it is opened with `isScheduled`, like a figure's transcript.
import type { Action, TimedAction } from '../../engine/record';
import { presets } from '../../runs/share/presets';
import type { Branches, Outlasts } from '../../runs/timeline';

const printed = (actions: readonly TimedAction[]): string =>
  JSON.stringify(actions.map(({ at, action }) => [at, Object.entries(action).toSorted(byName)]));

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);

/**
 * The user's action types that keep the scheduled actions: commands, terminal input and new servers. The
 * user's own fault replaces the preset's.
 */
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

/**
 * Whether `action` is a workload change that keeps the scheduled action `later`. It replaces a scheduled
 * workload change only if both set the same field, such as the rate.
 */
const leavesAlone = (action: Action, later: Action): boolean =>
  action.type === 'workload' &&
  (later.type !== 'workload' || Object.keys(action).every((field) => field === 'type' || !(field in later)));

/**
 * Returns the predicate that says whether a scheduled action is kept when the user acts before it. Pass the
 * branches of the first run, since a run that is compared with it also begins with the user's actions so far.
 */
export function outlastsIn({ all: [root], given }: Branches, isScheduled = false): Outlasts {
  const actions = root?.actions.slice(0, given) ?? [];
  const opened = printed(actions);
  const isPreset = presets.some(({ timeline }) => printed(timeline) === opened);
  const all = isScheduled ? actions : isPreset ? presets.flatMap(({ timeline }) => timeline) : [];
  const scheduled = new Set(all.map((timed) => printed([timed])));
  return (later, action) =>
    (keepsScheduled(action) || leavesAlone(action, later.action)) && scheduled.has(printed([later]));
}
