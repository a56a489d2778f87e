// The story in chapters, in reading order: from the notes of a run with their context, and from the servers' conditions. Pure.
import { SCALE_IN } from '../../runs/timeline/growth';
import { growthEvents } from './growth';
import { terminalChapters } from './terminal';
import { hasPool } from '../state/run';
import type { NodeView, Note, RunInfo } from '../state/run';
import type { Chapter } from './chapter';
import { withCourses } from './course';
import { withEnd } from './ends';
import { gather } from './gather';
import { strainChapters, withRemedies } from './load';
import { withRemoval } from './removal';
import { scriptedIn } from './scripted';
import { summarize } from './summarize';
import { timeOf } from './time';

export type { Chapter } from './chapter';
import { replyText } from '../../i18n/wire';

const byTime = (a: Chapter, b: Chapter): number => a.at - b.at;

export function chaptersOf(notes: readonly Note[], run: Told['run']): readonly Chapter[] {
  const scripted = scriptedIn(run);
  const chapters = gather(notes, scripted).flatMap((gathered) => {
    const summary = summarize(gathered, scripted);
    const { type, notes: own } = gathered;
    return summary
      ? [{ key: `${type} ${own[0].n}`, at: timeOf(gathered, summary), notes: own, summary }]
      : [];
  });
  const typed = run.config?.lab ? [] : terminalChapters(notes, scripted); // in the lab, the screen is the record
  const growth = growthChapters(notes);
  const told = [...typed, ...withCourses(chapters, notes), ...growth]
    .filter((chapter) => !isToldBy(growth, chapter) && !isStepOfScaleIn(chapter, notes))
    .filter((chapter) => !isUpkeep(chapter, notes) && !isPartOfSetting(chapter, notes))
    .map((chapter) => withEnd(withRemoval(withDemotion(chapter, notes), notes), notes))
    .toSorted(byTime);
  return withRemedies(told, { notes, config: run.config, scripted });
}

/** The wait for replicas is only a headline. */
const growthChapters = (notes: readonly Note[]): Chapter[] =>
  growthEvents(notes).flatMap(({ note, summary }) =>
    summary.step === 'copying' ? [] : { key: `growth ${note.n}`, at: note.at, notes: [note], summary },
  );

/** What goes as planned is told by the command, and by the shutdown at its end. */
function isStepOfScaleIn({ summary, notes: [own] }: Chapter, notes: readonly Note[]): boolean {
  const isRoutine =
    summary.type === 'migration' ? summary.step !== 'stopped' : ['forgotten', 'reset'].includes(summary.type);
  const last = isRoutine && notes.findLast(({ n, process }) => process === 'op' && n < (own?.n ?? 0));
  return !!last && last.type === 'command' && last.argv[0] === SCALE_IN;
}

/** New sentinels are told together. */
const isToldBy = (growth: readonly Chapter[], { summary, notes: [own] }: Chapter): boolean =>
  summary.type === 'added' && growth.some(({ notes: [note] }) => own && note?.causes.includes(own.n));

/** The page rewrites a setting, and repeats it for a server that starts. Neither is a step of the story. */
function isUpkeep({ notes: [note] }: Chapter, notes: readonly Note[]): boolean {
  if (note?.type !== 'command' || note.process !== '*') return false;
  const starts = ({ type, at }: Note): boolean =>
    at === note.at && (type === 'added' || type === 'restarted');
  const isEarlier = (other: Note): boolean =>
    other.type === 'command' && other.process === '*' && other.n < note.n;
  return notes.some(isEarlier) && (note.argv[1] === 'REWRITE' || notes.some(starts));
}

/** A setting is one step. The story omits each server's OK, and the pool that comes with slow servers. */
function isPartOfSetting({ notes: [note] }: Chapter, notes: readonly Note[]): boolean {
  if (note?.type === 'workloadChanged' && note.connections !== undefined && note.rate === undefined)
    return notes.some(({ type, process, at }) => type === 'cpuChanged' && process === '*' && at === note.at);
  if (note?.type !== 'reply' || replyText(note.reply) !== 'OK') return false;
  return notes.some(({ n, process }) => process === '*' && note.causes.includes(n));
}

/** A former master loses its own writes some time after it has become a replica. */
function withDemotion(chapter: Chapter, notes: readonly Note[]): Chapter {
  const { summary, at } = chapter;
  if (summary.type !== 'lost' || !chapter.notes.every((note) => 'by' in note && note.by === summary.copier))
    return chapter;
  const demotion = notes.findLast(
    (note) =>
      note.process === summary.copier &&
      note.at <= at &&
      (note.type === 'demoted' || (note.type === 'becameReplica' && note.context?.isMaster)),
  );
  return { ...chapter, summary: { ...summary, masterUntil: demotion?.at ?? null } };
}

/**
 * Counts the writes of each loss, apart from those that are back. `stillLost` is the total without these.
 * The page gets only the first notes of a loss. So a chapter counts up to the next one, and the last up to the total.
 */
export function withLosses(
  chapters: readonly Chapter[],
  stillLost: number,
  nodes: readonly NodeView[],
): readonly Chapter[] {
  const starts = chapters.flatMap(({ summary }) => (summary.type === 'lost' ? summary.before : []));
  const recoveries = nodes.flatMap((node) => (node.role === 'sentinel' ? [] : (node.recoveries ?? [])));
  const recoveredBefore = (losses: number): number =>
    recoveries.reduce((sum, { lossesBefore, writes }) => sum + (lossesBefore < losses ? writes : 0), 0);
  return chapters.map((chapter) => {
    const { summary } = chapter;
    if (summary.type !== 'lost') return chapter;
    const end = starts.find((start) => start > summary.before) ?? stillLost + recoveredBefore(Infinity);
    const earlier = recoveredBefore(summary.before);
    const recovered = recoveredBefore(end) - earlier;
    const writes = Math.max(0, end - summary.before - recovered);
    return {
      ...chapter,
      summary: { ...summary, before: summary.before - earlier, writes, ...(recovered > 0 && { recovered }) },
    };
  });
}

/** Initial keys are lost without a note. */
export function withKeyLosses(chapters: readonly Chapter[], nodes: readonly NodeView[]): readonly Chapter[] {
  const losses = nodes
    .flatMap((node) =>
      (node.role === 'sentinel' ? [] : (node.keyLosses ?? [])).map((loss) => ({ ...loss, node: node.name })),
    )
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, node, keys }, rank): Chapter => ({
      key: `keysLost ${node} ${at}`,
      at,
      notes: [],
      summary: { type: 'keysLost', node, keys, isFurther: rank > 0 },
    }));
  return losses.length === 0 ? chapters : [...chapters, ...losses].toSorted(byTime);
}

/** The `exited` note comes before a server's last work, which may be a long save. */
function withEnding(chapters: readonly Chapter[], node: NodeView): readonly Chapter[] {
  if (node.role === 'sentinel' || !node.ending) return chapters;
  const at = chapters.findLastIndex(({ summary }) => summary.type === 'ended' && summary.node === node.name);
  const last = chapters[at];
  return last?.summary.type === 'ended'
    ? chapters.with(at, { ...last, summary: { ...last.summary, ending: node.ending } })
    : chapters;
}

/** With a pool, short queues come and go, so only lasting ones are told. */
export function withConditions(
  noted: readonly Chapter[],
  nodes: readonly NodeView[],
  config?: RunInfo['config'],
): readonly Chapter[] {
  const chapters = nodes.reduce(withEnding, noted);
  // A process that is ending is busy, too, but its end has been told.
  const isEnding = (name: string, from: number): boolean =>
    chapters.some(({ at, summary }) => at === from && summary.type === 'ended' && summary.node === name);
  const conditions = nodes.flatMap((node) =>
    (node.role === 'sentinel' ? [] : (node.history ?? []))
      .filter(
        ({ from, condition }) =>
          !isEnding(node.name, from) && !(condition === 'overloaded' && hasPool(config)),
      )
      .map(({ from: at, ...past }): Chapter => ({
        key: `${past.condition} ${node.name} ${at}`,
        at,
        notes: [],
        summary: { type: 'condition', node: node.name, ...past },
      })),
  );
  const [from, until] = ['stopping', 'joining'].map(
    (step) => chapters.findLast(({ summary }) => summary.type === 'growth' && summary.step === step)?.at,
  );
  const isOfRestart = ({ at }: Chapter): boolean =>
    from !== undefined && at >= from && at <= (until ?? from + 1_000_000);
  const more = [
    ...conditions.filter((chapter) => !isOfRestart(chapter)),
    ...strainChapters(nodes.filter((node) => node.role !== 'sentinel')),
  ];
  return more.length === 0 ? chapters : [...chapters, ...more].toSorted(byTime);
}

/** The whole story of one look at a run. The page does the same in steps, and remembers each. */
export function storyOf({ notes, run, nodes }: Told, stillLost: number): readonly Chapter[] {
  return withConditions(
    withKeyLosses(withLosses(chaptersOf(notes, run), stillLost, nodes), nodes),
    nodes,
    run.config,
  );
}

interface Told {
  readonly notes: readonly Note[];
  readonly run: Pick<RunInfo, 'preset' | 'setUp'> & Partial<Pick<RunInfo, 'config'>>;
  readonly nodes: readonly NodeView[];
}
