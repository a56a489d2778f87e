// Builds the chapters of an atomic slot migration: one for its beginning, and one for each handover or
// failure. Pure.
import type { NoteOf } from '../../i18n/catalogue';
import type { MigrationNote } from '../../i18n/migration';
import type { Note } from '../state/run';
import { all } from './chapter';
import type { Gathered, Summarize } from './chapter';
import { latest } from './known';
import type { Known } from './known';

interface Place {
  readonly type: 'migration';
  readonly about: string;
  readonly how: 'joins' | 'begins';
}

/**
 * Returns the chapter for a migration note. It joins the last chapter about its slots if it continues that
 * step. Otherwise it begins a new one, or none for a pause or a trim.
 */
export function migrationPlace(note: NoteOf<MigrationNote>, state: Known): Place | null {
  const last = latest(state, 'migration', ({ about }) => about === note.slots);
  const place = { type: 'migration', about: note.slots } as const;
  if (last && goesOn(note, last.notes[0])) return { ...place, how: 'joins' };
  return note.type === 'slotMigrationPaused' || note.type === 'slotsTrimmed'
    ? null
    : { ...place, how: 'begins' };
}

/**
 * The time within which the other end's report of a failure joins the same chapter. A later one gets its own.
 */
const ECHO = 1_000_000;

function goesOn(note: NoteOf<MigrationNote>, first: Note): boolean {
  switch (note.type) {
    case 'slotSnapshotBegun':
      return first.type === 'slotMigrationStarted' && first.from === note.from && first.to === note.to;
    case 'slotMigrationPaused':
      return first.type === 'slotMigrationStarted' || first.type === 'slotSnapshotBegun';
    case 'slotsTrimmed':
      return (
        first.type === 'slotMigrationFailed' ||
        (first.type === 'slotsTakenOver' && first.from === note.process)
      );
    case 'slotMigrationFailed':
      return (
        first.type === note.type &&
        first.process !== note.process &&
        note.why === 'connectionLost' &&
        note.at - first.at < ECHO
      );
    default:
      return false;
  }
}

export const migration: Summarize<'migration'> = (chapter: Gathered) => {
  const [first] = all(
    chapter,
    'slotMigrationStarted',
    'slotSnapshotBegun',
    'slotsTakenOver',
    'slotMigrationFailed',
  );
  if (!first) return null;
  const moving = { slots: first.slots, from: first.from, to: first.to };
  if (first.type === 'slotsTakenOver')
    return {
      ...moving,
      step: 'handedOver',
      epoch: first.epoch,
      dropped: all(chapter, 'slotsTrimmed')[0]?.keys ?? 0,
    };
  if (first.type !== 'slotMigrationFailed')
    return { ...moving, step: 'begun', keys: all(chapter, 'slotSnapshotBegun')[0]?.keys ?? null };
  const retries = all(chapter, 'slotMigrationFailed').some((note) => note.retries);
  return { ...moving, step: 'stopped', node: first.process, why: first.why, retries };
};
