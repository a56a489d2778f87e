// Distinguishes the actions that come with a scenario from those of the user and of chaos. Pure.
import { isAction } from '../../engine/actions/notes';
import type { By } from '../../i18n/chapters';
import { scriptOf } from '../state/guide';
import type { Note, RunInfo } from '../state/run';

/** Returns the instants (µs) of the actions that the preset schedules, or that set up a pasted state. */
export const scriptedIn = ({ preset, setUp = [] }: Pick<RunInfo, 'preset' | 'setUp'>): ReadonlySet<number> =>
  new Set([...scriptOf(preset), ...setUp]);

export const byWhom = (note: Note, scripted: ReadonlySet<number>): By =>
  'by' in note && note.by === 'chaos' ? 'chaos' : scripted.has(note.at) ? 'world' : 'you';

export const isOfScenario = (note: Note, scripted: ReadonlySet<number>): boolean =>
  isAction(note) && byWhom(note, scripted) === 'world';
