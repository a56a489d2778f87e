// The notes of the story from which the sequence diagram looks for causes. Pure.
import type { SummaryType } from '../../i18n/chapters';
import type { NoteType } from '../../story/state/run';
import type { Chapter } from '../../story/chapters';

/** A longer story loses its beginning. */
export const MOST_CHAPTERS = 60;

/** Each of these notes is shown. */
const every: ReadonlySet<NoteType> = new Set([
  'killed',
  'unplugged',
  'frozen',
  'thawed',
  'restarted',
  'exited',
  'added',
  'loaded',
  'nodeReset',
  'command',
  'gaveUp',
  'electionStarted',
  'electionExpired',
  'electionAbandoned',
  'electionRefused',
  'promoted',
  'demoted',
  'becameMaster',
  'becameReplica',
  'partialResync',
  'manualFailoverStarted',
  'writesPaused',
  'manualFailoverTimedOut',
  '+try-failover',
  '+elected-leader',
  '+promoted-slave',
  '+tilt',
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  '-failover-abort-master-timeout',
]);

/** Of each of these types, the chapter's first note stands for the others. */
const first: Partial<Readonly<Record<SummaryType, readonly NoteType[]>>> = {
  failed: ['fail'],
  down: ['+odown'],
  missed: ['+sdown'],
  unreached: ['+sdown'],
  oldAddress: ['pfail', '+sdown'],
  cleared: ['pfailCleared', 'failCleared', '-sdown'],
  minority: ['clusterDown'],
  uncovered: ['clusterDown'],
  resumed: ['clusterUp'],
  told: ['+switch-master'],
  followed: ['redirected', 'foundMaster'],
  redirected: ['redirected'],
  follows: ['replicates'],
  copied: ['fullResync', 'replicaLinkUp'],
  moved: ['migrationFailed'],
  migration: ['slotSnapshotBegun', 'slotsTakenOver', 'slotMigrationFailed'],
  joined: ['met'],
  forgotten: ['forgotten'],
  stale: ['staleRead'],
  refused: ['clientError'],
};

/** The first of these stands for a whole move. A slot with a key shows the most. */
const ofOneSlot: readonly NoteType[] = ['keyMigrated', 'slotsAssigned', 'slotOpened'];

/** These chapters are drawn with their own title, at their first note. */
export const titled: ReadonlySet<SummaryType> = new Set(['cut', 'healed', 'did', 'repointed', 'lost']);

export function anchorsOf({ summary: { type }, notes }: Chapter): readonly number[] {
  if (titled.has(type)) return notes.slice(0, 1).map(({ n }) => n);
  const suspicions = type === 'suspected' ? notes.filter((note) => note.type === 'pfail') : [];
  const byMasters = suspicions.filter(({ context }) => context?.isMaster);
  return [
    ...notes.filter(
      (note) => every.has(note.type) || (note.type === 'voteRefused' && note.why !== 'notMaster'),
    ),
    ...(first[type] ?? []).flatMap((wanted) => notes.find((note) => note.type === wanted) ?? []),
    ...(byMasters.length > 0 ? byMasters : suspicions).slice(0, 1),
    ...(type === 'moved'
      ? ofOneSlot.flatMap((step) => notes.find((note) => note.type === step) ?? []).slice(0, 1)
      : []),
  ].map(({ n }) => n);
}
