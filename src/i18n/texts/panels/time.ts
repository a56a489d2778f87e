// The shape of a language's texts for time: the track, its marks, branches, saved runs.
// Boundary: types only.
import type { ClientSettingName } from '../stage/menus.ts';
import type { MarkLabel } from '../../../worker/frames/marks.ts';

type Step = 'note' | 'message' | 'cron';

export interface TimeTexts {
  readonly timeline: string;
  /** Words the playhead's position, as `at` of `end`. `mark` is what happened there, or empty. */
  readonly value: (at: string, end: string, mark: string) => string;
  readonly marks: Readonly<Record<MarkLabel, (who: string) => string>>;
  readonly you: (act: string) => string;
  readonly unserved: string;
  readonly undo: string;
  readonly redo: string;
  /** The name of the time bar's button for rare actions: "More". */
  readonly more: string;
  /** The accessible name of the "More" button of the time bar. */
  readonly moreOfTime: string;
  readonly replayHelp: string;
  readonly restart: string;
  readonly restartHelp: string;
  readonly otherChances: string;
  readonly otherChancesHelp: string;
  readonly steps: string;
  readonly units: Readonly<Record<Step, string>>;
  readonly previous: (unit: Step) => string;
  readonly next: (unit: Step) => string;
  readonly zoom: string;
  readonly zoomIn: string;
  readonly zoomOut: string;
  readonly wholeRun: string;
  readonly versions: (count: number) => string;
  readonly original: string;
  readonly branch: (act: string, at: string) => string;
  readonly without: (act: string) => string;
  readonly untouched: string;
  readonly current: string;
  readonly compare: string;
  readonly comparing: string;
  readonly rename: string;
  readonly renameOf: (name: string) => string;
  readonly compareOf: (name: string) => string;
  readonly switchTo: (name: string) => string;
  readonly name: string;
  readonly save: string;
  readonly firstDifference: (at: string) => string;
  readonly onlyIn: (letter: string, act: string) => string;
  /** The labels of the actions that no menu entry names. */
  readonly actions: Readonly<Record<'addSentinels' | 'workload' | 'link' | 'cpu', string>>;
  /** The labels of the actions that change one setting of the client. */
  readonly clientSettings: Readonly<Record<ClientSettingName, string>>;
  readonly kept: (run: string, actions: number, at: string) => string;
  readonly goBack: string;
  readonly discard: string;
  readonly notKept: string;
}
