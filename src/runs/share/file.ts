// A run as a file: the JSON of a link with all branches, not packed, so that people can read it.
// Boundary: texts; the page reads and saves files.
import { countActions, currentOf, revive } from '../timeline/branches.ts';
import type { PrintedBranches } from '../timeline/branches.ts';
import { printTimed } from '../transcript/timed.ts';
import { printAuthored } from './authored.ts';
import { readAuthored } from './readAuthored.ts';
import { jsonMistake, placeOf } from './jsonMistake.ts';
import { isRefusal, limits } from './refusal.ts';
import type { ShareRefusal } from './refusal.ts';
import { printRun, withLines } from './printRun.ts';
import { readBranches } from './readBranches.ts';
import { isObject, readRun, wrongValue } from './run.ts';
import type { SharedBranches, SharedRun } from './run.ts';

type Fields = Readonly<Record<string, unknown>>;

export const FILE_ENDING = '.hashslot.json';

const FORMAT = 'hashslot run';

export const printFile = (run: SharedRun): string =>
  `${JSON.stringify({ format: FORMAT, ...printWithBranches(run) }, null, 1)}\n`;

const printWithBranches = ({ branches, beside, ...run }: SharedRun): object => ({
  ...printRun(run),
  ...(branches && { branches: printBranches(branches) }),
  ...(beside && { beside: printWithBranches(beside) }),
});

const printBranches = ({ current, given, compared, all, ...authored }: SharedBranches): object => ({
  current,
  given,
  compared,
  all: all.map(({ undone: _, pressStarts: _starts, pressResumes: _resumes, ...branch }) => withLines(branch)),
  ...printAuthored(authored),
});

/**
 * Parses a saved run, or says why it cannot. A person may have edited the file, so only its content is
 * checked.
 */
export function readFile(text: string): SharedRun | ShareRefusal {
  if (text.length > limits.fileBytes) return { why: 'tooLarge', limit: limits.fileBytes };
  try {
    const input: unknown = JSON.parse(text);
    const isOurs = typeof input === 'object' && input !== null && 'format' in input;
    if (!isOurs || input.format !== FORMAT) return { why: 'notARun' };
    const run = readRun(input);
    if (isRefusal(run)) return run.why === 'damaged' ? { why: 'notARun' } : run;
    return withBranches(run, input);
  } catch (error) {
    if (error instanceof SyntaxError)
      return text.includes(FORMAT)
        ? { why: 'wrongJson', ...placeOf(text, jsonMistake(text)) }
        : { why: 'notARun' };
    throw error;
  }
}

/** Adds the branches in the JSON `input` to the run that was read from it, and to the compared run. */
function withBranches({ beside: other, ...run }: SharedRun, input: Fields): SharedRun | ShareRefusal {
  const beside = other && withBranches(other, input['beside'] as Fields);
  if (beside && isRefusal(beside)) return beside;
  const branches = input['branches'] === undefined ? null : readSharedBranches(input['branches'], run);
  if (branches && isRefusal(branches)) return branches;
  return { ...run, ...(branches && { branches }), ...(beside && { beside }) };
}

function readSharedBranches(input: unknown, run: SharedRun): SharedBranches | ShareRefusal {
  if (!isObject(input)) return wrongValue('branches', input, 'an object with "all" and "current"');
  const tree = readBranches({ all: input['all'], current: input['current'], given: input['given'] }, run);
  if (isRefusal(tree)) return tree;
  const authored = readAuthored({ marks: input['marks'], end: input['end'] });
  if ('allowed' in authored)
    return wrongValue(`branches.${authored.field}`, authored.value, authored.allowed);
  const compared = tree.all.find(({ id }) => id === input['compared'])?.id;
  if (compared !== (input['compared'] ?? undefined))
    return wrongValue('branches.compared', input['compared'], 'the id of a branch');
  const whole = withTimeline(tree, run);
  const count = countActions(whole.all);
  if (count > limits.actions) return { why: 'tooManyActions', count, limit: limits.actions };
  return { ...whole, ...authored, ...(compared !== undefined && { compared }) };
}

/**
 * Returns a tree whose current branch is the run's timeline. If a person has edited `timeline`, it becomes a
 * new branch, so that the page and the command line show the same run.
 */
function withTimeline(tree: PrintedBranches, { timeline }: SharedRun): PrintedBranches {
  const lines = currentOf(revive(tree)).actions.map(printTimed);
  const edited = timeline.findIndex((timed, index) => printTimed(timed) !== lines[index]);
  if (edited < 0 && timeline.length === lines.length) return tree;
  const shared = edited < 0 ? timeline.length : edited;
  const id = Math.max(...tree.all.map((branch) => branch.id)) + 1;
  const forkedAt = timeline[shared - 1]?.at ?? 0;
  const added = { id, parent: tree.current, name: '', shared, forkedAt, own: timeline.slice(shared) };
  return { ...tree, all: [...tree.all, added], current: id };
}
