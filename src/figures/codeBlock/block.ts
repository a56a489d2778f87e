// A ```hashslot block as the element with its still, for any Markdown parser. Boundary: the plugins find the blocks and write the HTML.
import { rulesNamedIn } from '../../runs/share/blockRules.ts';
import { parseFigureScript } from '../../runs/transcript/figureScript.ts';
import { leadIn } from '../../runs/transcript/leadIn.ts';
import { isLanguage, languageCodes } from '../../runs/languages.ts';
import { describeHidden, namelessFigure } from '../../runs/privacy/namelessFigure.ts';
import type { FigureHider } from '../../runs/privacy/namelessFigure.ts';
import { asWrittenUnder } from '../../runs/share/oldTranscripts.ts';
import { limits } from '../../runs/share/refusal.ts';
import { RULES } from '../../runs/share/rules.ts';
import { OUTCOME, parseQuery, terminologies } from '../../runs/urls/query.ts';
import type { Query } from '../../runs/urls/query.ts';
import { describeHint, isMistake, marksOf } from '../../runs/transcript/index.ts';
import type { Mark, Mistake, Triple } from '../../runs/transcript/index.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import { figureMistakes } from '../../scene/figureMistakes.ts';
import { isOn, parseInfo, withStraightQuotes } from './info.ts';
import type { Option } from './info.ts';
import type { PictureCache, PluginOptions } from './options.ts';
import { OVER_BUDGET, movingSourcesOf, stillsOf } from './pictures.ts';
import type { Attributes, MarkedRun } from './pictures.ts';
import { createRunCache, runCached } from './runCache.ts';
import type { RunCache } from './runCache.ts';

export const LANGUAGE = 'hashslot';

export interface Block {
  /** The code block's info string: the options after ```hashslot in its opening line. */
  readonly info: string;
  readonly transcript: string;
  /** The locale of the page that has the code block. */
  readonly locale?: string | undefined;
}

export interface EmbeddedFigure {
  readonly script: string;
  readonly player: Attributes;
  readonly image: Attributes;
  /**
   * The attributes of each `<source>` element before the `<img>`: the stills for screens, or moving pictures.
   */
  readonly sources: readonly Attributes[];
  /** The figure's run, against which links to it are checked. It ends where the still is drawn. */
  readonly run: MarkedRun;
  readonly query: Query;
  /** What replaces the figure's passwords and private names, or null if they are kept. */
  readonly hider: FigureHider | null;
  /**
   * The warnings about probable mistakes in the figure's transcript, and about what went wrong in its run.
   */
  readonly warnings: readonly Mistake[];
  /**
   * Returns the figure with its moving pictures, if `animate` asks for them. Drawing is slow, and has to wait
   * until the links are known.
   */
  animated(hasSteps: boolean): EmbeddedFigure;
}

/**
 * Checks the plugin's options, and returns a function that turns a block into a figure. It caches each block,
 * since sites render a page several times.
 */
export function createEmbedder({
  src = '/hashslot/',
  lang,
  terms,
  animate = false,
  cache = (_, draw) => draw(),
}: PluginOptions): (block: Block) => EmbeddedFigure | Mistake {
  if (typeof src !== 'string' || !/^(?:\/|https?:\/\/)/.test(src))
    throw new TypeError(`hashslot: src: expected an address such as /hashslot/, not ${src}`);
  if (lang !== undefined && !isLanguage(lang))
    throw new TypeError(`hashslot: lang: expected ${languageCodes.join(' or ')}, not ${lang}`);
  if (terms !== undefined && !terminologies.some((name) => name === terms))
    throw new TypeError(`hashslot: terms: expected ${terminologies.join(' or ')}, not ${terms}`);
  if (typeof animate !== 'boolean')
    throw new TypeError(`hashslot: animate: expected true or false, not ${String(animate)}`);
  const site = { src: src.replace(/\/?$/, '/'), ...(lang && { lang }), ...(terms && { terms }) };
  const known = new Map<string, EmbeddedFigure | Mistake>();
  const runs = createRunCache();
  return (block) => {
    const key = JSON.stringify(block);
    const local = block.locale && isLanguage(block.locale) ? { ...site, lang: block.locale } : site;
    const made = known.get(key) ?? embed(block, local, { animate, cache }, runs);
    known.set(key, made);
    return made;
  };
}

interface AnimationOptions {
  /** Whether blocks are animated by default. */
  readonly animate: boolean;
  readonly cache: PictureCache;
}

/** Returns a block's transcript and the options of its figure, without what is private unless `names` is on. */
function toPublish(source: string, options: ReadonlyMap<string, Option>) {
  if (toBytes(source).length > limits.bytes)
    return { line: 1, column: 1, message: `a figure's transcript has at most ${limits.bytes / 1024} kB` };
  const values = Object.fromEntries([...options].map(([name, { value }]) => [name, value]));
  const { animate, names = 'no', ...given } = values;
  const hider = isOn(names) ? null : namelessFigure(source, given);
  if (hider && isMistake(hider)) return { ...hider, line: Math.max(1, hider.line) };
  const hidden = hider?.hides && describeHidden(hider.hides, 'the option names');
  const warnings = hidden ? [{ line: 0, column: 1, message: hidden }] : [];
  return {
    animate,
    given: hider?.options(given) ?? given,
    transcript: hider?.transcript ?? source,
    hider,
    warnings,
  };
}

function embed(
  { info, transcript: written }: Block,
  site: Attributes,
  animating: AnimationOptions,
  runs: RunCache,
): EmbeddedFigure | Mistake {
  // An article is built again with each release, so its blocks follow the present rules unless they name others.
  const source = asWrittenUnder(rulesNamedIn(written) ?? RULES, written);
  const options = parseInfo(withStraightQuotes(info, source));
  if (isMistake(options)) return options;
  const published = toPublish(source, options);
  if (isMistake(published)) return published;
  const { animate, given, transcript, hider } = published;
  const values = new URLSearchParams({ ...site, ...given });
  const finished = carryOut(transcript, values.toString(), runs);
  if (isMistake(finished)) return finished;
  const { warnings: ofRun, ...done } = finished;
  const warnings = [...published.warnings, ...ofRun];
  const query = parseQuery(values.toString(), done.marks);
  const inOption = (name: string, message: string, column = 1): Mistake => ({
    line: 0,
    column: (options.get(name)?.column ?? 1) + column - 1,
    message: `${name}: ${message}`,
  });
  const [wrong] = figureMistakes(values, { ...done, actions: done.timeline.map(({ action }) => action) });
  if (wrong) return inOption(wrong.field, wrong.message, wrong.column);
  const start = query.problems.find(({ field }) => field === 't');
  if (start) return inOption('t', `expected ${start.allowed}, not ${start.value || 'nothing'}`);
  const isUpToReaders = done.timeline.length === 0 || Boolean(query.actions?.length);
  if (done.at === null && !isUpToReaders)
    return inOption('until', `no ${query.until} comes in this transcript`);
  const run = { ...done, at: done.at ?? done.end };
  if (query.from !== null && query.from > run.at && !isUpToReaders)
    return inOption('from', 'it is after the end of the figure');
  const { title, ...stills } = stillsOf(run, query, runs.answers);
  const player = { title, ...site, src: `${site['src']}embed.htm`, ...given, transcript };
  let drawn: ReturnType<typeof movingSourcesOf> | undefined;
  const draw = () =>
    (drawn ??= animating.cache(JSON.stringify([site['lang'], site['terms'], given, transcript]), () =>
      movingSourcesOf(run, query),
    ));
  const figure: EmbeddedFigure = {
    script: `${site['src']}hashslot.js`,
    player,
    ...stills,
    run,
    query,
    hider,
    warnings,
    animated(hasSteps) {
      if (!(animate === undefined ? animating.animate : isOn(animate))) return figure;
      const sources = obstacleIn(figure, hasSteps) ?? draw();
      if (typeof sources !== 'string') return { ...figure, player: { ...player, loading: 'click' }, sources };
      const isExpected = animate === undefined && sources !== OVER_BUDGET;
      const ignored = isExpected ? [] : [inOption('animate', `it is ignored: ${sources}`)];
      return { ...figure, warnings: [...warnings, ...ignored] };
    },
  };
  return figure;
}

/** Returns why a figure cannot begin as a moving picture, as words for a warning, or null if it can. */
function obstacleIn(
  { player: { loading = 'click' }, query }: EmbeddedFigure,
  hasSteps: boolean,
): string | null {
  if (hasSteps) return 'scrolling directs this figure';
  if (loading !== 'click') return `the figure has loading=${loading}`;
  return query.autoplay === false ? 'the figure has autoplay=no' : null;
}

/**
 * Runs a block's transcript, and collects its warnings. `at` is where the live figure ends, or null if the
 * note of `until` does not come.
 */
function carryOut(
  transcript: string,
  search: string,
  runs: RunCache,
): (Triple & { at: number | null; marks: readonly Mark[]; warnings: readonly Mistake[] }) | Mistake {
  const given = parseQuery(search);
  const script = parseFigureScript(transcript, given);
  if (isMistake(script)) return script;
  const done = runCached(script, given.until, runs);
  if (isMistake(done)) return done;
  const warnings = [...script.hints, ...done.hints]
    .map((hint) => ({ line: hint.line, column: hint.column, message: describeHint(hint) }))
    .toSorted((a, b) => a.line - b.line);
  const run = { ...done.triple, marks: marksOf(script, done.instants), warnings };
  const { until, t } = parseQuery(search, run.marks);
  if (typeof until === 'number') return { ...run, at: until };
  if (until === null || until === OUTCOME) return { ...run, at: run.end };
  return { ...run, at: done.noteInstants.find((at) => at >= (t ?? leadIn(run.timeline))) ?? null };
}

/** The place of a mistake in the Markdown file. `fence` is the line of the opening ```, from 1; lists and quotes indent a block. */
export function locate(mistake: Mistake, block: Block, source: string, fence: number): Mistake {
  const line = fence + (block.transcript === '' && mistake.line > 0 ? 0 : mistake.line);
  const written = source.split(/\r\n?|\n/)[line - 1] ?? '';
  const text = mistake.line === 0 ? block.info : (block.transcript.split(/\r\n?|\n/)[mistake.line - 1] ?? '');
  const indent = text === '' ? 0 : Math.max(0, written.lastIndexOf(text));
  return { line, column: indent + mistake.column, message: mistake.message };
}

/** Formats a mistake as `file:line:column: …`, so that editors and terminals link to the place. */
export const describeIn = (file: string | undefined, { line, column, message }: Mistake): string =>
  `${file || 'Markdown'}:${line}:${column}: hashslot: ${message}`;
