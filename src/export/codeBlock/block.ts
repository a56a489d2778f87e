// A ```hashslot block as the element with its still, for any Markdown parser. Boundary: the plugins find the blocks and write the HTML.
import { catalogue as en } from '../../i18n/en';
import { catalogue as ko } from '../../i18n/ko';
import { leadIn, parseFigureScript } from '../../runs/share/figureScript';
import { isLanguage, languageCodes } from '../../runs/share/languages';
import { limits } from '../../runs/share/refusal';
import { NO_HEADLINE, OUTCOME, parseQuery } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { describeHint, headlineAt, isMistake, marksOf, runTranscript } from '../../runs/transcript';
import type { Mark, Mistake, Triple } from '../../runs/transcript';
import { toBytes } from '../../runs/transcript/bytes';
import { figureMistakes } from '../../scene/figureMistakes';
import { NARROW, defaultView, figureOf, viewNames } from '../figure';
import type { FigureRun } from '../figure';
import { parseInfo } from './info';
import type { PluginOptions } from './options';

export const LANGUAGE = 'hashslot';

export interface Block {
  /** What follows ```hashslot in its line. */
  readonly info: string;
  readonly transcript: string;
  /** The locale of its page. */
  readonly locale?: string | undefined;
}

export type Attributes = Readonly<Record<string, string>>;

export interface Embedded {
  readonly script: string;
  readonly player: Attributes;
  readonly image: Attributes;
  /** Of a bare figure: the `<source>` with its still for phones. */
  readonly narrow: Attributes | null;
  /** For the links that direct it. It ends where the still is drawn. */
  readonly run: FigureRun & { readonly marks: readonly Mark[] };
  readonly query: Query;
  /** What is odd in its transcript, or has gone wrong in its run. */
  readonly warnings: readonly Mistake[];
}

/** The width of a bare figure's still, px: that of an article's text. */
const WIDE = 680;

const addressOf = (svg: string): string => `data:image/svg+xml;base64,${btoa(toBytes(svg))}`;

/** Checks the plugin's options at once. The result draws each block once, although sites render a page several times. */
export function createEmbedder({
  src = '/hashslot/',
  lang,
}: PluginOptions): (block: Block) => Embedded | Mistake {
  if (typeof src !== 'string' || !/^(?:\/|https?:\/\/)/.test(src))
    throw new TypeError(`hashslot: src: expected an address such as /hashslot/, not ${src}`);
  if (lang !== undefined && !isLanguage(lang))
    throw new TypeError(`hashslot: lang: expected ${languageCodes.join(' or ')}, not ${lang}`);
  const site = { src: src.replace(/\/?$/, '/'), ...(lang && { lang }) };
  const known = new Map<string, Embedded | Mistake>();
  return (block) => {
    const key = JSON.stringify(block);
    const made =
      known.get(key) ??
      embed(block, block.locale && isLanguage(block.locale) ? { ...site, lang: block.locale } : site);
    known.set(key, made);
    return made;
  };
}

function embed({ info, transcript }: Block, site: Attributes): Embedded | Mistake {
  const options = parseInfo(info);
  if (isMistake(options)) return options;
  const given = Object.fromEntries([...options].map(([name, { value }]) => [name, value]));
  const values = new URLSearchParams({ ...site, ...given });
  const finished = carryOut(transcript, values.toString());
  if (isMistake(finished)) return finished;
  const { warnings, ...done } = finished;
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
  const { svg, width, height, title, alt } = stillOf(
    run,
    query,
    query.width ?? (query.bare ? WIDE : undefined),
  );
  const narrow = query.bare && width > NARROW ? stillOf(run, query, NARROW) : null;
  return {
    script: `${site['src']}hashslot.js`,
    player: { title, ...site, src: `${site['src']}embed.htm`, ...given, transcript },
    image: { src: addressOf(svg), alt, width: `${width}`, height: `${height}` },
    narrow: narrow && {
      media: '(max-width: 559px)',
      srcset: addressOf(narrow.svg),
      width: `${narrow.width}`,
      height: `${narrow.height}`,
    },
    run,
    query,
    warnings,
  };
}

/** It stands in for the live figure, where the headline of a mark comes first. */
const stillOf = (
  run: Embedded['run'],
  { lang, theme, view, from, follow, only, headline, bare }: Query,
  width?: number,
) =>
  figureOf(run, {
    words: { en, ko }[lang ?? 'en'],
    theme: theme === 'projector' ? 'light' : (theme ?? 'auto'),
    view: viewNames.find((name) => name === view) ?? (view ? 'ring' : defaultView(run, follow)),
    from: from ?? undefined,
    marks: run.marks,
    follow,
    only,
    headline: headline === NO_HEADLINE ? headline : (headlineAt(run.marks, run.at) ?? headline),
    bare,
    width,
  });

/** `at` is where the live figure ends; null if the note of `until` does not come. */
function carryOut(
  transcript: string,
  search: string,
): (Triple & { at: number | null; marks: readonly Mark[]; warnings: readonly Mistake[] }) | Mistake {
  if (toBytes(transcript).length > limits.bytes)
    return { line: 1, column: 1, message: `a figure's transcript has at most ${limits.bytes / 1024} kB` };
  const given = parseQuery(search);
  const script = parseFigureScript(transcript, given);
  if (isMistake(script)) return script;
  const instants: number[] = [];
  const done = runTranscript(script, {
    onNote: ({ type, at }) => void (type === given.until && instants.push(at)),
  });
  if (isMistake(done)) return done;
  const warnings = [...script.hints, ...done.hints]
    .map((hint) => ({ line: hint.line, column: hint.column, message: describeHint(hint) }))
    .toSorted((a, b) => a.line - b.line);
  const run = { ...done.triple, marks: marksOf(script, done.instants), warnings };
  const { until, t } = parseQuery(search, run.marks);
  if (typeof until === 'number') return { ...run, at: until };
  if (until === null || until === OUTCOME) return { ...run, at: run.end };
  return { ...run, at: instants.find((at) => at >= (t ?? leadIn(run.timeline))) ?? null };
}

/** The place of a mistake in the Markdown file. `fence` is the line of the opening ```, from 1; lists and quotes indent a block. */
export function locate(mistake: Mistake, block: Block, source: string, fence: number): Mistake {
  const line = fence + (block.transcript === '' && mistake.line > 0 ? 0 : mistake.line);
  const written = source.split(/\r\n?|\n/)[line - 1] ?? '';
  const text = mistake.line === 0 ? block.info : (block.transcript.split(/\r\n?|\n/)[mistake.line - 1] ?? '');
  const indent = text === '' ? 0 : Math.max(0, written.lastIndexOf(text));
  return { line, column: indent + mistake.column, message: mistake.message };
}

/** As compilers print it, so that editors and terminals link to the place. */
export const describeIn = (file: string | undefined, { line, column, message }: Mistake): string =>
  `${file || 'Markdown'}:${line}:${column}: hashslot: ${message}`;
