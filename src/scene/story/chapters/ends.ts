// When a state ended whose end may have no chapter: a refusal for want of a majority, and TILT. Pure.
import type { Note } from '../../run';
import type { Chapter } from './chapter';

const isDeath = ({ type }: Note): boolean => type === 'killed' || type === 'unplugged' || type === 'exited';

/** The page gets the clusterUp of each clusterDown that it got (worker/story.ts). */
const endOf = (start: Note, notes: readonly Note[]): Note | undefined =>
  notes.find(
    (note) =>
      note.n > start.n &&
      note.process === start.process &&
      (note.type === 'clusterUp' || note.type === '-tilt' || isDeath(note)),
  );

/** If all its processes have died in that state, the chapters of their deaths tell the end. */
export function withEnd(chapter: Chapter, notes: readonly Note[]): Chapter {
  const { summary } = chapter;
  if (summary.type !== 'minority' && summary.type !== 'tilt') return chapter;
  const starts = chapter.notes.filter(({ type }) => type === 'clusterDown' || type === '+tilt');
  const ends = starts.flatMap((start) => endOf(start, notes) ?? []);
  if (ends.length < starts.length || ends.every(isDeath)) return chapter;
  return { ...chapter, summary: { ...summary, overAt: Math.max(...ends.map(({ at }) => at)) } };
}
