// The query of the page and of the embed: ?scenario=partition&seed=7&speed=1/50&theme=dark&lang=ko&autoplay=yes&t=12.5s
// Boundary: unknown names are ignored. An invalid value counts as not given and is reported, so that the page can say so.
import { MAX_PRELOAD, MAX_SEED, keyNamings } from '../../engine/config.ts';
import type { Config } from '../../engine/config.ts';
import {
  isSimulated,
  isVersion,
  nearestVersion,
  parseRelease,
  versions,
} from '../../engine/versions/index.ts';
import type { Version } from '../../engine/versions/index.ts';
import { parseInteger, parseTime, printTime } from '../transcript/quantities.ts';
import { comparables, firstPresets, ownVersion, presetNamed, runsOn } from '../scenarios/presets.ts';
import type { ComparisonName, PresetName } from '../scenarios/presets.ts';
import { SENTINEL_OR_CLUSTER } from '../scenarios/sentinelOrCluster.ts';
import { scenarioNames } from '../scenarios/index.ts';
import { stageViewNames } from './stageViewNames.ts';
import type { StageViewName } from './stageViewNames.ts';
import { languageCodes } from '../languages.ts';
import type { Language } from '../languages.ts';
import { OUTCOME, markNamed, orMarks } from '../transcript/marks.ts';
import type { Mark } from '../transcript/marks.ts';
import { isNoteType } from '../transcript/notes.ts';
import { quoteArgument } from '../rediscli/index.ts';
import { toBytes, toText } from '../transcript/bytes.ts';
import { splitText } from '../transcript/words.ts';

type Deployment = keyof typeof firstPresets;
const deployments = Object.keys(firstPresets) as Deployment[];

export const themes = ['auto', 'light', 'dark', 'projector'] as const;
export type Theme = (typeof themes)[number];
/** The words by which a figure can call a server that takes writes. */
export const terminologies = ['master', 'primary'] as const;
export type Terminology = (typeof terminologies)[number];
export const controlSets = ['full', 'play', 'none'] as const;
export { stageViewNames };
export type { StageViewName };
/** Returns the stage view of this name, or the ring for any other name. */
export const stageViewIn = (view?: string | null): StageViewName =>
  stageViewNames.find((name) => name === view) ?? 'ring';
export const views = [...stageViewNames, 'sequence', 'terminal', 'key'] as const;
export type View = (typeof views)[number];
/** The name of the tour's lesson, which is also the URL parameter that opens it: `?tour`. */
export const TOUR = 'tour';
/** The URL parameter that opens a world on the design board. */
export const DESIGN = 'design';
export { OUTCOME };
/** The value of the URL parameter `headline` that hides a figure's headline. */
export const NO_HEADLINE = 'none';
export const MIN_SPEED = 1 / 1000;
export const MAX_SPEED = 100;
/** The smallest width that a figure may be given, in px. */
export const MIN_WIDTH = 320;
/** The largest width that a figure may be given, in px. */
export const MAX_WIDTH = 1600;
export const MAX_START_US = 3_600_000_000; // an hour: the engine has to compute all of it before the first picture

export interface Query {
  readonly scenario: PresetName | null;
  /** The deployment whose first scenario opens if no scenario is named. */
  readonly deployment: Deployment | null;
  /** The version of every server and sentinel. */
  readonly version: Version | null;
  /** The second world, for a comparison. The embed has no room for one. */
  readonly compare: ComparisonName | typeof SENTINEL_OR_CLUSTER | null;
  readonly seed: number | null;
  /** How many keys the scenario begins with. */
  readonly preload: number | null;
  /** The names of the scenario's keys. Without it, `defaultKeyNames` decides. */
  readonly 'key-names': Config['key-names'] | null;
  /** The playback speed, in virtual seconds per wall second. */
  readonly speed: number | null;
  readonly theme: Theme | null;
  readonly lang: Language | null;
  /** The word that a figure's own texts have for a master. The playground ignores it. */
  readonly terms: Terminology | null;
  readonly autoplay: boolean | null;
  /** The instant (µs) to show first; by default `from`. */
  readonly t: number | null;
  /** Where a figure's sequence diagram begins (µs). */
  readonly from: number | null;
  /** Whether the page opens as a slide. */
  readonly present: boolean | null;
  /** Where playback pauses: at an instant (µs), at the first note of a type, or at the `OUTCOME`. */
  readonly until: number | string | null;
  /** Whether a figure starts again after its end. */
  readonly loop: boolean | null;
  /** What a figure shows of its run. */
  readonly view: View | null;
  /** Which controls of the time bar a figure shows. */
  readonly controls: (typeof controlSets)[number] | null;
  /** The actions that readers of a figure may take, each as a transcript line such as `kill n1`. */
  readonly actions: readonly string[] | null;
  /** The name of the process that is selected from the start, such as n1. */
  readonly selected: string | null;
  /** The key or keys to follow, as bytes. followedKeys.ts tells them apart. */
  readonly follow: string | null;
  /** Whether a figure has the field for a key. */
  readonly field: boolean | null;
  /** Whether a figure has the Traffic slider. */
  readonly traffic: boolean | null;
  /** The names of the servers to which a figure is limited, such as n1 and n4. */
  readonly only: readonly string[] | null;
  /** The author's headline, or `NO_HEADLINE`. */
  readonly headline: string | null;
  /** Whether a figure has no box, no bar and no background. */
  readonly bare: boolean | null;
  /** Whether the ring draws which nodes know each other. */
  readonly mesh: boolean | null;
  /** The greatest width of a figure, px. */
  readonly width: number | null;
  /** The name of the lesson to open. */
  readonly lesson: string | null;
  /** The step of the lesson to open: its number from 1, or its name. */
  readonly step: number | string | null;
  /** A solution of that step's puzzle: positions among its moves, from 0. The address counts from 1. */
  readonly moves: readonly number[] | null;
  /** Whether the run in the hash is a friend's design, to be beaten in that step's level. */
  readonly beat: boolean;
  /** Whether the world opens on the design board. */
  readonly design: boolean;
  readonly problems: readonly QueryProblem[];
}

/** The parameter of a level's link that has a design to beat. */
export const BEAT = 'beat';

export interface QueryProblem {
  readonly field: string;
  readonly value: string;
  /** The values that this URL parameter allows, as text for the error message. */
  readonly allowed: string;
  /** The version that is used instead, if the value is a release that is not simulated. */
  readonly nearest?: Version;
  /** The version that the scenario has, if it does not run on the one that is asked for. */
  readonly instead?: Version;
  /** The version that the URL asks for in vain, because its link or lesson has its own. */
  readonly ignored?: Version;
}

const oneOf =
  <T extends string>(words: readonly T[]) =>
  (value: string): T | null =>
    words.find((word) => word === value.replaceAll(/[ _]/g, '-')) ?? null;

/** Parses a language code, also with a region, as in ko-KR. */
const parseLanguage = (value: string) => oneOf(languageCodes)(value.replace(/[-_].*/, ''));

const upTo =
  (most: number) =>
  (value: string): number | null => {
    const number = parseInteger(value) ?? Infinity;
    return number <= most ? number : null;
  };

/** Parses a speed: a number such as 2, 0.5 or 0.5x, or a fraction such as 1/50. */
function parseSpeed(value: string): number | null {
  const [, over = '', under = '1'] = /^(\d+(?:\.\d+)?)(?:[/⁄](\d+))?[x×]?$/.exec(value) ?? [];
  const speed = Number(over) / Number(under);
  return speed >= MIN_SPEED && speed <= MAX_SPEED ? speed : null;
}

const flags: Readonly<Record<string, boolean>> = {
  '': true, // a bare ?autoplay
  yes: true,
  true: true,
  on: true,
  1: true,
  no: false,
  false: false,
  off: false,
  0: false,
};
const parseFlag = (value: string): boolean | null =>
  Object.hasOwn(flags, value) ? (flags[value] ?? null) : null;

function parseStart(value: string): number | null {
  const us = parseTime(value);
  return us !== null && us <= MAX_START_US ? us : null;
}

/**
 * Parses an instant, or the type of a note as transcripts write it. A URL turns the + of `+odown` into a
 * space.
 */
const parseUntil = (value: string): number | string | null =>
  parseStart(value) ??
  (value === OUTCOME ? value : null) ??
  [value, `+${value.trim()}`].find(isNoteType) ??
  null;

export function parseWidth(value: string): number | null {
  const width = parseInteger(value.trim().replace(/px$/, '')) ?? 0;
  return width >= MIN_WIDTH && width <= MAX_WIDTH ? width : null;
}

const UNTIL = '0s to 60m, outcome, or a type of note such as promoted';

const parseLines = (value: string): readonly string[] =>
  value
    .split(';')
    .map((line) => line.trim())
    .filter((line) => line !== '');

/** Parses names with spaces or commas between them. */
export function parseNames(value: string): readonly string[] | null {
  const names = value.match(/[^\s,]+/g);
  return names && [...new Set(names)];
}

const MAX_STEPS = 999;

function parseStep(value: string): Query['step'] {
  if (/^[a-z][a-z0-9-]{0,39}$/.test(value)) return value;
  const step = parseInteger(value) ?? 0;
  return step >= 1 && step <= MAX_STEPS ? step : null;
}

const parseMoves = (value: string): Query['moves'] =>
  /^[1-9]\d?(?:-[1-9]\d?)*$/.test(value) ? value.split('-').map((move) => Number(move) - 1) : null;

const parseName = (value: string): string | null =>
  /^(?:[a-z]\d{1,4}|\w+[.-][\w.-]{1,39})$/.test(value) ? value : null;

/**
 * Formats a key for a URL, usually as its exact text. One that is no text, is empty or begins with a quote is
 * written as in redis-cli.
 */
export function printKey(key: string): string {
  const text = toText(key);
  return text !== null && /^[^"]/.test(text) ? text : `"${quoteArgument(` ${key}`).slice(2)}`;
}

export function parseKey(value: string | null): string | null {
  if (!value) return null;
  const words = value.startsWith('"') ? splitText(value) : null;
  return words?.length === 1 ? (words[0] ?? null) : toBytes(value);
}

/** Matches the punctuation that mail, chats and Markdown leave at the end of a link. */
const MARKS = /[\s)\]}>.,;:!?"'*_。、」』”’…]+$/;
const parseLoosely = <T>(value: string, parse: (value: string) => T | null): T | null =>
  parse(value) ?? parse(value.replace(MARKS, ''));

/**
 * Parses `version`. A release that is not simulated gets the nearest version, and is reported in `problems`.
 */
function readVersion(
  value: string | null,
  scenario: PresetName | null,
  problems: QueryProblem[],
): Version | null {
  if (value === null) return null;
  const release = parseLoosely(value.normalize('NFKC'), parseRelease);
  const nearest = release && nearestVersion(release);
  const preset = presetNamed(scenario ?? '');
  if (preset && nearest && !runsOn(preset, nearest)) {
    const allowed = versions.filter((version) => runsOn(preset, version)).join(', ');
    problems.push({ field: 'version', value, allowed, instead: ownVersion(preset) });
    return null;
  }
  if (!release || !isSimulated(release))
    problems.push({ field: 'version', value, allowed: versions.join(', '), ...(nearest && { nearest }) });
  return nearest;
}

type Compared = NonNullable<Query['compare']>;

const comparablesOf = (scenario: PresetName | null): readonly Compared[] => [
  ...comparables.filter((one) => !isVersion(one) || runsOn(presetNamed(scenario ?? ''), one)),
  SENTINEL_OR_CLUSTER,
];

/** Parses `compare`. A version is spelled as for `version`. */
function parseCompared(value: string, others: readonly Compared[]): Query['compare'] {
  const release = parseRelease(value);
  return oneOf(others)(release && isSimulated(release) ? nearestVersion(release) : value);
}

/**
 * Parses the query string of a URL. `t`, `from` and `until` may name one of the `marks` of a transcript.
 * An invalid `from` or `width` is not reported: sites add `from=feed` to links, and `width="100%"` to
 * elements.
 */
export function parseQuery(search: string, marks: readonly Mark[] = []): Query {
  const input = new URLSearchParams(search);
  const problems: QueryProblem[] = [];
  /** Reads one field, and reports an invalid value. With `asIs`, capitals count. */
  const read = <T>(
    field: string,
    parse: (value: string) => T | null,
    allowed: string,
    asIs = false,
  ): T | null => {
    const value = input.get(field);
    if (value === null) return null;
    const plain = value.normalize('NFKC').trim();
    const parsed = asIs ? parse(plain) : parseLoosely(plain.toLowerCase(), parse);
    if (parsed === null) problems.push({ field, value, allowed });
    return parsed;
  };
  const marked = (field: string) => markNamed(marks, input.get(field)?.trim() ?? '')?.at;
  const scenario = read('scenario', oneOf(scenarioNames), scenarioNames.join(', '));
  const others = comparablesOf(scenario);
  const from = marked('from') ?? parseStart(input.get('from')?.trim() ?? '');
  return {
    scenario,
    deployment: read('deployment', oneOf(deployments), deployments.join(', ')),
    version: readVersion(input.get('version'), scenario, problems),
    compare: read('compare', (value) => parseCompared(value, others), others.join(', ')),
    seed: read('seed', upTo(MAX_SEED), `0 to ${MAX_SEED}`),
    preload: read('preload', upTo(MAX_PRELOAD), `0 to ${MAX_PRELOAD}`),
    'key-names': read('key-names', oneOf(keyNamings), keyNamings.join(', ')),
    speed: read('speed', parseSpeed, `1/1000 to ${MAX_SPEED}`),
    theme: read('theme', oneOf(themes), themes.join(', ')),
    lang: read('lang', parseLanguage, languageCodes.join(', ')),
    terms: read('terms', oneOf(terminologies), terminologies.join(', ')),
    autoplay: read('autoplay', parseFlag, 'yes, no'),
    t: marked('t') ?? read('t', parseStart, `0s to 60m${orMarks(marks)}`) ?? from,
    from,
    present: read('present', parseFlag, 'yes, no'),
    until: marked('until') ?? read('until', parseUntil, `${UNTIL}${orMarks(marks)}`, true),
    loop: read('loop', (value) => value === 'loop' || parseFlag(value), 'yes, no'),
    view: read('view', oneOf(views), views.join(', ')),
    controls: read('controls', oneOf(controlSets), controlSets.join(', ')),
    actions: read('actions', parseLines, '', true),
    selected: read('selected', parseName, 'a process such as n1'),
    follow: parseKey(input.get('follow')),
    field: read('field', parseFlag, 'yes, no'),
    traffic: read('traffic', (value) => value === 'traffic' || parseFlag(value), 'yes, no'),
    lesson: read('lesson', (value) => value, '') ?? (input.has(TOUR) ? TOUR : null),
    only: read('only', parseNames, 'names such as n1 n4', true),
    headline: input.get('headline')?.trim() || null,
    mesh: read('mesh', (value) => value === 'mesh' || parseFlag(value), 'yes, no'),
    bare: read('bare', (value) => value === 'bare' || parseFlag(value), 'yes, no'),
    width: parseWidth(input.get('width') ?? ''),
    step: read('step', parseStep, `1 to ${MAX_STEPS}, or the name of a step`),
    moves: read('moves', parseMoves, 'numbers such as 2-1-4'),
    beat: input.has(BEAT),
    design: input.has(DESIGN),
    problems,
  };
}

/**
 * Returns the key names of a scenario whose address does not give any. Figures and addresses with `follow`
 * may speak of a key such as user:1, so they keep those names.
 */
export const defaultKeyNames = (page: 'playground' | 'figure', follow: string | null): Config['key-names'] =>
  page === 'playground' && follow === null ? 'background' : 'app';

/** Whether the hash of an address, without its #, contains a lesson. */
export const isLessonLink = (link: string): boolean => /^l\d+(:|%(25)*3a)/i.test(link);

/** Prints the query that parseQuery reads back, without the fields that are null. */
export function printQuery(query: Partial<Omit<Query, 'problems'>>): string {
  const { scenario, deployment, version, compare, seed, speed, theme, lang, autoplay, t, present } = query;
  const { until, loop, view, controls, actions, selected, follow, field, lesson, step, preload } = query;
  const params = new URLSearchParams();
  if (lesson != null) params.set('lesson', lesson);
  if (step != null) params.set('step', String(step));
  if (query.moves != null) params.set('moves', query.moves.map((move) => move + 1).join('-'));
  if (scenario != null) params.set('scenario', scenario);
  if (deployment != null) params.set('deployment', deployment);
  if (version != null) params.set('version', version);
  if (compare != null) params.set('compare', compare);
  if (seed != null) params.set('seed', String(seed));
  if (preload != null) params.set('preload', String(preload));
  if (query['key-names'] != null) params.set('key-names', query['key-names']);
  if (speed != null) params.set('speed', printSpeed(speed));
  if (theme != null) params.set('theme', theme);
  if (lang != null) params.set('lang', lang);
  if (query.terms != null) params.set('terms', query.terms);
  if (autoplay != null) params.set('autoplay', autoplay ? 'yes' : 'no');
  if (t != null) params.set('t', printTime(t));
  if (query.from != null) params.set('from', printTime(query.from));
  if (present != null) params.set('present', present ? 'yes' : 'no');
  if (until != null) params.set('until', typeof until === 'number' ? printTime(until) : until);
  if (loop != null) params.set('loop', loop ? 'yes' : 'no');
  if (view != null) params.set('view', view);
  if (controls != null) params.set('controls', controls);
  if (actions != null) params.set('actions', actions.join(';'));
  if (selected != null) params.set('selected', selected);
  if (follow != null) params.set('follow', printKey(follow));
  if (field != null) params.set('field', field ? 'yes' : 'no');
  if (query.traffic != null) params.set('traffic', query.traffic ? 'yes' : 'no');
  if (query.only != null) params.set('only', query.only.join(' '));
  if (query.headline != null) params.set('headline', query.headline);
  if (query.mesh != null) params.set('mesh', query.mesh ? 'yes' : 'no');
  if (query.bare != null) params.set('bare', query.bare ? 'yes' : 'no');
  if (query.width != null) params.set('width', String(query.width));
  return params.toString().replaceAll('%2F', '/');
}

function printSpeed(speed: number): string {
  const under = Math.round(1 / speed);
  return speed < 1 && 1 / under === speed ? `1/${under}` : String(speed);
}
