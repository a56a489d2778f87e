// Builds the chapters about load and memory: a change of traffic, a strain (overload or eviction), a remedy
// with all its steps, and the relief. Pure.
import { inOrder } from '../../engine/names.ts';
import { strainWavesOf } from '../../worker/frames/strainWaves.ts';
import type { NoteOf } from '../../i18n/catalogue.ts';
import type { SummaryOf } from '../../i18n/texts/story/chapters.ts';
import type { Note, RunInfo, ServerView } from '../state/run.ts';
import { appSettings } from '../state/appSettings.ts';
import { remedyAttemptOf } from './remedies.ts';
import { distinctNames } from './chapter.ts';
import type { Chapter } from './chapter.ts';
import { actorOf } from '../history/scripted.ts';

interface LoadChapterInput {
  readonly notes: readonly Note[];
  readonly config: RunInfo['config'] | undefined;
  readonly scripted: ReadonlySet<number>;
}

/**
 * The time within which chapters merge: rate changes count as one drag of the slider, and steps count as part
 * of the remedy before them.
 */
const MERGE_WINDOW_US = 2_000_000;

const NAMED_SETTINGS = ['rate', 'keys', 'reads', 'distribution', 'readFrom', 'app', ...appSettings] as const;

/** Whether a change of the workload has more than one setting, so that no sentence of its own fits it. */
export const changesSeveralSettings = (note: NoteOf<'workloadChanged'>): boolean =>
  NAMED_SETTINGS.filter((name) => note[name] !== undefined).length > 1;

function rateBefore({ n }: Note, notes: readonly Note[], config?: RunInfo['config']): number {
  const earlier = notes.findLast(
    (each) => each.n < n && each.type === 'workloadChanged' && each.rate !== undefined,
  );
  return (earlier?.type === 'workloadChanged' ? earlier.rate : config?.rate) ?? 0;
}

/** Compares a rate of requests with the one that held before the note. */
export function rateChangeSince(
  note: Note,
  rate: number,
  notes: readonly Note[],
  config?: RunInfo['config'],
) {
  return { change: rate < rateBefore(note, notes, config) ? 'less' : 'more', amount: rate } as const;
}

function toTrafficChapter(
  chapter: Chapter,
  last: Chapter | undefined,
  { notes, config, scripted }: LoadChapterInput,
): Chapter | null {
  const [note] = chapter.notes;
  if (note?.type !== 'workloadChanged') return null;
  if (changesSeveralSettings(note)) return null;
  const { rate, keys, distribution } = note;
  const base = { type: 'traffic' } as const;
  if (rate === undefined) {
    if (distribution === 'hot') return { ...chapter, summary: { ...base, change: 'hot' } };
    if (!note.context?.shortage) return null;
    return keys === undefined ? null : { ...chapter, summary: { ...base, change: 'keys', amount: keys } };
  }
  const previous = last?.summary.type === 'traffic' ? last.notes.at(-1) : undefined;
  const isSameActor = previous && actorOf(previous, scripted) === actorOf(note, scripted);
  const isSoon = isSameActor && 'rate' in previous && note.at - previous.at <= MERGE_WINDOW_US;
  // A drag that ends where it began has neither raised nor lowered the traffic, so the way back is told apart.
  const drag = last && isSoon && rate !== rateBefore(last.notes[0] ?? note, notes, config) ? last : null;
  const summary = { ...base, ...rateChangeSince(drag?.notes[0] ?? note, rate, notes, config) };
  return drag ? { ...drag, notes: [...drag.notes, note], summary } : { ...chapter, summary };
}

const hasFailed = ({ notes }: Chapter): boolean =>
  notes.some(
    (note) =>
      note.type === 'gaveUp' ||
      (note.type === 'reply' && note.reply.type === 'error') ||
      (note.type === 'operatorDone' && !note.ok),
  );

/** Whether a chapter is a routine step of the server that a remedy has added. */
function isStepOfRemedy({ remedy, nodes }: SummaryOf<'remedy'>, { summary }: Chapter): boolean {
  if (remedy === 'replicas' || summary.type === 'joined')
    return (
      ['joined', 'follows', 'copied'].includes(summary.type) &&
      'node' in summary &&
      nodes.includes(summary.node ?? '') &&
      !(summary.type === 'copied' && summary.attempts > 1)
    );
  if (remedy !== 'master') return false;
  if (summary.type === 'migration') return summary.step !== 'stopped';
  if (summary.type === 'moved') return !summary.hasFailed && !summary.isStopped;
  return summary.type === 'redirected' && summary.isWorkload;
}

/**
 * Returns the chapter rewritten as a remedy, or null if it is none. It absorbs the other chapters of the same
 * button press, and removes them from `result`.
 */
function toRemedyChapter(
  chapter: Chapter,
  result: Chapter[],
  { notes, config }: LoadChapterInput,
): Chapter | null {
  const [note] = chapter.notes;
  const tried = note && !hasFailed(chapter) ? remedyAttemptOf(note, notes, config) : null;
  if (!note || !tried) return null;
  const addsServer = tried.remedy === 'master' || tried.remedy === 'replicas';
  const addedAt = result.findLastIndex(({ at, summary }) => at === chapter.at && summary.type === 'added');
  const last = result.at(-1);
  const isSame =
    last?.at === chapter.at && last.summary.type === 'remedy' && last.summary.remedy === tried.remedy;
  const others = result.splice(addsServer && addedAt >= 0 ? addedAt : isSame ? -1 : result.length);
  const before = others.flatMap(({ summary }) => (summary.type === 'remedy' ? summary : []));
  const nodes = [
    ...before.flatMap((summary) => summary.nodes),
    ...others.flatMap(({ summary }) => (summary.type === 'added' ? summary.node : [])),
    ...(addsServer ? [] : [note.process]),
  ];
  const isDone = notes.some(
    (each) => each.type === 'operatorDone' && each.ok && each.causes.includes(note.n),
  );
  const amount = before.every((summary) => summary.amount === tried.amount) ? tried.amount : 0;
  return {
    ...(others[0] ?? chapter),
    notes: [...others, chapter].flatMap((each) => each.notes),
    summary: { type: 'remedy', ...tried, nodes: distinctNames(nodes), amount, ...(isDone && { isDone }) },
  };
}

/**
 * Rewrites the chapters of actions that change the load or try to relieve it, and merges their steps into
 * them.
 */
export function withRemedies(chapters: readonly Chapter[], run: LoadChapterInput): readonly Chapter[] {
  const result: Chapter[] = [];
  for (const chapter of chapters) {
    const last = result.at(-1);
    const traffic = toTrafficChapter(chapter, last, run);
    if (traffic && traffic.key === last?.key) result.pop();
    const rewritten = traffic ?? toRemedyChapter(chapter, result, run);
    const at = rewritten
      ? -1
      : result.findLastIndex(({ summary }) => summary.type === 'remedy' && isStepOfRemedy(summary, chapter));
    const remedy = result[at];
    const end =
      remedy && run.notes.find(({ type, at: when }) => type === 'operatorDone' && when >= remedy.at);
    const isOperated = remedy?.notes.some(({ process }) => process === 'op');
    if (remedy && chapter.at <= (isOperated ? (end?.at ?? Infinity) : remedy.at) + MERGE_WINDOW_US)
      result[at] = { ...remedy, notes: [...remedy.notes, ...chapter.notes] };
    else result.push(rewritten ?? chapter);
  }
  return result;
}

/**
 * Returns the chapters for overload and eviction, which make no notes. A relief chapter comes when the last
 * server has recovered.
 */
export function strainChapters(servers: readonly ServerView[]): readonly Chapter[] {
  const all = servers.flatMap(({ strains = [] }) => strains);
  const reliefs = all.flatMap(({ kind, to: at, isCured }): [string, Chapter][] => {
    if (at === null || !isCured) return [];
    if (all.some((other) => other.kind === kind && other.from <= at && (other.to ?? Infinity) > at))
      return [];
    const key = `relief ${kind} ${at}`;
    return [[key, { key, at, notes: [], summary: { type: 'relief', kind } }]];
  });
  const waves = strainWavesOf(servers).map(({ kind, from: at, hotKey, nodes }): Chapter => ({
    key: `strain ${kind} ${at} ${nodes[0]}`,
    at,
    notes: [],
    summary: { type: 'strain', kind, hotKey, nodes: nodes.toSorted(inOrder) },
  }));
  return [...waves, ...new Map(reliefs).values()];
}
