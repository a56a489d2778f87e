// Parses a figure's options into its design. The options are those of a code block, and stay text so that
// every export can write them unchanged. Pure.
import type { Config } from '../../../engine/config.ts';
import { isSentinelName } from '../../../engine/names.ts';
import { figureThemes, startOf, viewNames } from '../../picture/index.ts';
import type { FigureTheme, ViewName } from '../../picture/index.ts';
import type { Options } from '../../reader/index.ts';
import type { Language } from '../../../i18n/index.ts';
import type { Terminology } from '../../../i18n/terminology.ts';
import { MAX_START_US, NO_HEADLINE, parseKey, parseQuery } from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { countsAfter, countsAtStart } from '../../../runs/timeline/growth.ts';
import { markNamed, parseTime } from '../../../runs/transcript/index.ts';
import { defaultView } from '../../../runs/scenarios/defaultView.ts';

export type { Options };

/** New values for some of a figure's options. `null` removes an option. */
export type OptionsChange = Readonly<Record<string, string | null>>;

/** Returns a copy of the options with a change applied. */
export const withOptionsChange = (options: Options, change: OptionsChange): Options =>
  Object.fromEntries(
    Object.entries({ ...options, ...change }).filter((pair): pair is [string, string] => pair[1] !== null),
  );

export const isSameOptions = (a: Options, b: Options): boolean =>
  Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);

/**
 * Returns the change that hides a figure's headline, or shows it again. Meanwhile the author's text waits in
 * the option `hiddenHeadline`, which only a draft has.
 */
export const headlineVisibilityChange = (options: Options, isHidden: boolean): OptionsChange =>
  isHidden
    ? { headline: NO_HEADLINE, hiddenHeadline: options['headline'] ?? '' }
    : { headline: options['hiddenHeadline'] || null, hiddenHeadline: null };

/** Returns the options that may leave the editor. */
export const exportedOptions = (options: Options): Options =>
  withOptionsChange(options, { hiddenHeadline: null });

/** The run and the transcript that a figure is made from. */
export interface FigureInput {
  /** The figure's run. It ends at the instant `run.at`. */
  readonly run: SharedRun;
  /** The run's transcript, or null if it exceeds the limits of a figure's transcript. */
  readonly transcript: string | null;
}

/** The values to use where an option is not set. */
export interface OptionDefaults {
  readonly language: Language;
  readonly theme: FigureTheme;
}

/** A figure's options, parsed and resolved against its run. */
export interface ResolvedOptions {
  readonly view: ViewName;
  readonly only: readonly string[] | null;
  /** The keys to follow, as a byte string. */
  readonly follow: string | null;
  readonly headline: string | null;
  readonly bare: boolean;
  readonly mesh: boolean;
  readonly width: number;
  readonly theme: FigureTheme;
  readonly language: Language;
  readonly terms: Terminology;
  /** The start of the span that the figure plays, in µs. */
  readonly from: number;
  /** The end of that span, in µs. */
  readonly until: number;
  /**
   * Whether the author's time range is empty, or ends before it starts. A start at the run's end is no mistake
   * by itself, since a live figure can go on from there.
   */
  readonly isRangeWrong: boolean;
}

export const figureWidths = [360, 560, 760, 960, 1280] as const;
const DEFAULT_WIDTH_PX = 760;

/**
 * Returns the name of the option that sets where a view starts: `from` for a sequence diagram, and `t` for
 * the others.
 */
export const startOption = (view: ViewName): string => (view === 'sequence' ? 'from' : 't');

/**
 * Converts a mark's name or a time to an instant in µs. Returns null if it is neither, or later than a figure
 * may last.
 */
export function parseOptionInstant(value: string | undefined, { marks = [], at }: SharedRun): number | null {
  const instant = markNamed(marks, value ?? '')?.at ?? parseTime(value ?? '');
  return instant !== null && instant <= Math.max(at, MAX_START_US) ? instant : null;
}

const numbered = (letter: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

/**
 * Returns the names of all servers and sentinels that a run will have. In the lab they are not known in
 * advance, so the list is empty.
 */
export function serverNamesOf({
  config,
  timeline,
}: Pick<SharedRun, 'config' | 'timeline'>): readonly string[] {
  const { servers, lab }: Config = config;
  if (lab) return [];
  const listed = servers.map(({ name }) => name).filter((name) => !isSentinelName(name));
  const counts = timeline.map(({ action }) => action).reduce(countsAfter, countsAtStart(config));
  return [
    ...listed,
    ...numbered('n', counts.servers).slice(listed.length),
    ...numbered('s', counts.sentinels),
  ];
}

/** The longest time that commands may take and still count as a figure's setup. */
const MAX_SETUP_US = 100_000;

/**
 * Returns the instant at which a figure starts by default. That is its first mark, if only setup commands
 * come before it.
 */
function defaultStart(run: SharedRun, until: number): number {
  const start = startOf(run, until);
  const first = run.marks?.[0]?.at ?? Infinity;
  return first > start && first - start <= MAX_SETUP_US ? first : start;
}

function resolveOptions(options: Options, run: SharedRun, defaults: OptionDefaults): ResolvedOptions {
  const query = parseQuery(new URLSearchParams(options).toString());
  const follow = parseKey(options['follow']?.trim() ?? null);
  const usual = defaultView({ ...run, follow });
  const view = viewNames.find((name) => name === query.view) ?? usual;
  const only = serverNamesOf(run).filter((name) => query.only?.includes(name));
  const start = parseOptionInstant(options[startOption(view)], run);
  const end = parseOptionInstant(options['until'], run);
  const until = end ?? run.at;
  const from = start ?? (view === 'sequence' ? 0 : defaultStart(run, until));
  return {
    view,
    only: only.length > 0 ? only : null,
    follow,
    headline: query.headline,
    mesh: query.mesh === true,
    bare: query.bare === true,
    width: query.width ?? DEFAULT_WIDTH_PX,
    theme: figureThemes.find((name) => name === query.theme) ?? defaults.theme,
    language: query.lang ?? defaults.language,
    terms: query.terms ?? 'master',
    from: Math.min(from, until),
    until,
    isRangeWrong: end === null ? start !== null && start > until : from >= until,
  };
}

/** Everything that determines a figure, apart from the instant of its still. */
export interface FigureDesign extends FigureInput {
  readonly options: Options;
  readonly choices: ResolvedOptions;
}

/**
 * Resolves a figure's options against its source. A `headline` option must be the only headline in every
 * export. A live figure would prefer those of the marks, so they are removed.
 */
export function createDesign(
  { run, transcript }: FigureInput,
  options: Options,
  defaults: OptionDefaults,
): FigureDesign {
  const choices = resolveOptions(options, run, defaults);
  if (choices.headline === null || choices.headline === NO_HEADLINE)
    return { run, transcript, options, choices };
  return {
    run: { ...run, marks: run.marks?.map((mark) => ({ ...mark, headline: null })) },
    transcript: transcript && transcript.replaceAll(/^([ \t]*mark[ \t]+\S+)[ \t]+".*$/gm, '$1'),
    options,
    choices,
  };
}
