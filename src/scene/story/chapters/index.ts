// The story in chapters, made from the notes of a run in reading order. Pure.
import type { Note, RunInfo } from '../../run';
import { scriptOf } from '../../offers/guide';
import type { Chapter, ChapterContext } from './chapter';
import { gather } from './gather';
import { summarize } from './summarize';

export type { Chapter } from './chapter';

type Run = Pick<RunInfo, 'config' | 'preset'>;

/** The engine names all masters first, then the replicas of each master in turn. */
export function worldOf({ config, preset }: Run): ChapterContext {
  const { deployment, masters: count, replicas } = config;
  const masters = Array.from({ length: deployment === 'cluster' ? count : 1 }, (_, index) => `n${index + 1}`);
  const follows = masters.flatMap((master, index) =>
    Array.from(
      { length: replicas },
      (_, nth) => [`n${masters.length + index * replicas + nth + 1}`, master] as const,
    ),
  );
  return { masters, follows: new Map(follows), scripted: scriptOf(preset) };
}

export function chaptersOf(notes: readonly Note[], run: Run): readonly Chapter[] {
  const world = worldOf(run);
  return gather(notes, world).flatMap((gathered) => {
    const summary = summarize(gathered, world);
    const [first] = gathered.notes;
    if (!summary || !first) return [];
    // The chapter of an election also has the wait before it, but its time is that of the election.
    const { at } = gathered.notes.find(({ type }) => type === 'electionStarted') ?? first;
    return [{ key: `${gathered.type} ${first.n}`, at, notes: gathered.notes, summary }];
  });
}
