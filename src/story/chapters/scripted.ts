// Tells the actions that come with a scenario from those of the reader and of chaos. Pure.
import { isAction } from '../../engine/actions/notes';
import type { By } from '../../i18n/chapters';
import { scriptOf } from '../state/guide';
import type { Note, RunInfo } from '../state/run';

/** The instants of the scripted actions, µs. */
export const scriptedIn = ({ preset, setUp = [] }: Pick<RunInfo, 'preset' | 'setUp'>): ReadonlySet<number> =>
  new Set([...scriptOf(preset), ...setUp]);

export const byWhom = (note: Note, scripted: ReadonlySet<number>): By =>
  'by' in note && note.by === 'chaos' ? 'chaos' : scripted.has(note.at) ? 'world' : 'you';

export const isOfScenario = (note: Note, scripted: ReadonlySet<number>): boolean =>
  isAction(note) && byWhom(note, scripted) === 'world';
