// Parses the branches of a run file or of a kept run. Boundary: printRun.ts writes them.
import type { TimedAction } from '../../engine/record.ts';
import { MAX_BRANCH_NAME_LENGTH, countActions } from '../timeline/branches.ts';
import type {
  PrintedActions,
  PrintedBranch,
  PrintedBranches,
  PrintedRedoPoint,
} from '../timeline/branches.ts';
import { isRefusal, limits } from './refusal.ts';
import type { ShareRefusal } from './refusal.ts';
import { isObject, readTimeline, wrongValue } from './run.ts';
import type { SharedRun } from './run.ts';

type World = Pick<SharedRun, 'rules' | 'config'>;
type Fields = Readonly<Record<string, unknown>>;

/** The whole list of actions of each branch that has been read, by its id. */
type Timelines = Map<number, readonly TimedAction[]>;

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;
const isInstant = (value: unknown): value is number => isCount(value) && value <= limits.instantUs;
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Checks a tree of branches, and returns it or why it is refused. */
export function readBranches(input: Fields, world: World): PrintedBranches | ShareRefusal {
  const { current, given = 0 } = input;
  const listed = listOf(input['all']);
  if (listed.length === 0 || listed.length > limits.branches)
    return wrongValue('branches.all', input['all'], `a list of 1 to ${limits.branches} branches`);
  const count = listed.reduce<number>(
    (sum, each) => sum + (isObject(each) ? listOf(each['own']).length : 0),
    0,
  );
  if (count > limits.actions) return { why: 'tooManyActions', count, limit: limits.actions };
  const timelines: Timelines = new Map();
  const all: PrintedBranch[] = [];
  for (const [index, each] of listed.entries()) {
    const branch = readBranch(`branches.all[${index}]`, each, timelines, world);
    if (isRefusal(branch)) return branch;
    all.push(branch);
  }
  if (!isCount(current) || !timelines.has(current))
    return wrongValue('branches.current', current, 'the id of a branch');
  if (!isCount(given)) return wrongValue('branches.given', given, 'a number of actions');
  return {
    all,
    current,
    given: Math.min(given, countActions(all.slice(0, 1))),
    ...readExtras(input, timelines, world),
  };
}

function readBranch(
  field: string,
  input: unknown,
  timelines: Timelines,
  world: World,
): PrintedBranch | ShareRefusal {
  if (!isObject(input)) return wrongValue(field, input, 'an object');
  const { id, name = '', forkedAt = 0, undone, pressStarts, pressResumes } = input;
  if (!isCount(id) || timelines.has(id)) return wrongValue(`${field}.id`, id, 'a whole number of its own');
  if (typeof name !== 'string' || name.length > MAX_BRANCH_NAME_LENGTH)
    return wrongValue(`${field}.name`, name, `a text of up to ${MAX_BRANCH_NAME_LENGTH} characters`);
  if (!isInstant(forkedAt)) return wrongValue(`${field}.forkedAt`, forkedAt, `0 to ${limits.instantUs} us`);
  const actions = readActions(field, input, timelines, world);
  if (isRefusal(actions)) return actions;
  timelines.set(id, [
    ...(timelines.get(actions.parent ?? -1)?.slice(0, actions.shared) ?? []),
    ...actions.own,
  ]);
  return {
    id,
    name,
    forkedAt,
    ...actions,
    ...(undone === true && actions.parent !== null && { undone }),
    ...(Array.isArray(pressStarts) && { pressStarts: pressStarts.filter(isCount) }),
    ...(Array.isArray(pressResumes) && { pressResumes: pressResumes.filter(isCount) }),
  };
}

function readActions(
  field: string,
  input: Fields,
  timelines: Timelines,
  world: World,
): PrintedActions | ShareRefusal {
  const { parent = null, shared = 0, own } = input;
  const isFirst = timelines.size === 0;
  const before = isFirst && parent === null ? [] : isCount(parent) && timelines.get(parent);
  if (!before) return wrongValue(`${field}.parent`, parent, isFirst ? 'null' : 'the id of an earlier branch');
  if (!isCount(shared) || shared > before.length)
    return wrongValue(`${field}.shared`, shared, `0 to ${before.length}`);
  const timeline = readTimeline(own, world, before[shared - 1]?.at);
  if (!isRefusal(timeline)) return { parent: isCount(parent) ? parent : null, shared, own: timeline.actions };
  return timeline.why === 'wrongAction'
    ? wrongValue(`${field}.own[${timeline.number - 1}]`, timeline.text, timeline.expected)
    : wrongValue(`${field}.own`, own, 'a list of lines');
}

/** Parses what only a kept run has. The branches open without it if it is damaged. */
function readExtras({ redoStack, ends }: Fields, timelines: Timelines, world: World) {
  const points = listOf(redoStack).flatMap((point): PrintedRedoPoint[] => {
    if (!isObject(point)) return [];
    const { branch, at } = point;
    const actions = readActions('', point, timelines, world);
    const isValid = isCount(branch) && timelines.has(branch) && isInstant(at) && !isRefusal(actions);
    return isValid ? [{ branch, at, ...actions }] : [];
  });
  const hasEnds = isObject(ends) && Object.values(ends).every(isInstant);
  return {
    ...(Array.isArray(redoStack) && points.length === redoStack.length && { redoStack: points }),
    ...(hasEnds && { ends: ends as PrintedBranches['ends'] }),
  };
}
