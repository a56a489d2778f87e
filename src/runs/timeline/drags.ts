// A drag of the Traffic slider is a series of actions. It has one mark on the track, and one undo takes it back.
import type { TimedAction } from '../../engine/record';

const MAX_GAP_US = 1_500_000;

const setsOnlyRate = ({ action }: TimedAction): boolean =>
  action.type === 'workload' && action.rate !== undefined && Object.keys(action).length === 2;

export const continuesDrag = (before: TimedAction | undefined, timed: TimedAction | undefined): boolean =>
  before !== undefined &&
  timed !== undefined &&
  timed.at - before.at <= MAX_GAP_US &&
  setsOnlyRate(before) &&
  setsOnlyRate(timed);

/**
 * Whether `timed` comes from the same button press as `before`. One press may take several actions in one
 * instant: a setting and its rewrite, or a new server and its joining.
 */
export function continuesPress(before: TimedAction | undefined, timed: TimedAction | undefined): boolean {
  if (!before || timed?.at !== before.at) return false;
  const { action } = timed;
  const starts = before.action.type === 'add' || before.action.type === 'restart';
  const isNew =
    before.action.type === 'add' || (before.action.type === 'command' && before.action.id === '*');
  if (action.type === 'cpu') return action.id === '*' && before.action.type === 'workload';
  if (action.type === 'operate') return isNew && /^(?:add-node|scale-out)$/.test(action.argv[0] ?? '');
  if (action.type !== 'command') return false;
  return action.id === '*' ? starts || action.argv[1] === 'REWRITE' : isNew && action.argv[0] === 'REPLICAOF';
}
