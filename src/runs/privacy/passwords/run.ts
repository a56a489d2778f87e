// A shared run without its passwords. Boundary: the result is another run, whose hash the caller computes if it needs one.
import type { TimedAction } from '../../../engine/record.ts';
import type { Mark } from '../../transcript/marks.ts';
import type { SharedBranches, SharedRun } from '../../share/run.ts';
import { createPasswordHider } from './hider.ts';
import type { PasswordHider } from './hider.ts';

const timelinesOf = ({ timeline, branches }: SharedRun) => [
  timeline,
  ...(branches?.all.map(({ own }) => own) ?? []),
];

export function passwordHiderOf(run: SharedRun, lessonText?: string): PasswordHider {
  const sides = run.beside ? [run, run.beside] : [run];
  return createPasswordHider({
    configs: sides.map(({ config }) => config),
    actions: sides.flatMap(timelinesOf).flatMap((timeline) => timeline.map(({ action }) => action)),
    lessonText,
  });
}

/** Whether a run, a branch of it or the run beside it has a password that is not in `lessonText`. */
export const hasPasswords = (run: SharedRun, lessonText?: string): boolean =>
  passwordHiderOf(run, lessonText).hasPasswords();

function hideRun(run: SharedRun, hider: PasswordHider): SharedRun {
  const { config, timeline, marks, view, branches, beside } = run;
  const hideAll = (actions: readonly TimedAction[]) =>
    actions.map(({ at, action }) => ({ at, action: hider.action(action) }));
  const hideMark = (mark: Mark): Mark => ({ ...mark, headline: mark.headline && hider.text(mark.headline) });
  const hideBranches = (tree: SharedBranches): SharedBranches => ({
    ...tree,
    all: tree.all.map((branch) => ({ ...branch, name: hider.text(branch.name), own: hideAll(branch.own) })),
    ...(tree.marks && { marks: tree.marks.map(hideMark) }),
  });
  return {
    ...run,
    hash: null,
    config: hider.config(config),
    timeline: hideAll(timeline),
    view: { ...view, ...(view.title && { title: hider.text(view.title) }) },
    ...(marks && { marks: marks.map(hideMark) }),
    ...(branches && { branches: hideBranches(branches) }),
    ...(beside && { beside: hideRun(beside, hider) }),
  };
}

/** Returns the run with stand-ins for its passwords, or the run itself if it has none. Those in `lessonText` stay. */
export function withoutPasswords(run: SharedRun, lessonText?: string): SharedRun {
  const hider = passwordHiderOf(run, lessonText);
  return hider.hasPasswords() ? hideRun(run, hider) : run;
}
