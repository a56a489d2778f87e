// A ```hashslot block as the element with its still, for any Markdown parser. Boundary: the plugins find the blocks and write the HTML.
import { catalogue as en } from '../../i18n/en';
import { catalogue as ko } from '../../i18n/ko';
import { leadIn, parseFigureScript } from '../../runs/share/figureScript';
import { isLanguage, languageCodes } from '../../runs/share/languages';
import { limits } from '../../runs/share/refusal';
import { OUTCOME, parseQuery } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { isMistake, runTranscript } from '../../runs/transcript';
import type { Mistake, Triple } from '../../runs/transcript';
import { toBytes } from '../../runs/transcript/bytes';
import { figureMistakes } from '../../scene/figureMistakes';
import { figureOf, viewNames } from '../figure';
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

type Attributes = Readonly<Record<string, string>>;

export interface Embedded {
  readonly script: string;
  readonly player: Attributes;
  readonly image: Attributes;
}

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
  const query = parseQuery(values.toString());
  const run = carryOut(transcript, query);
  if (isMistake(run)) return run;
  const inOption = (name: string, message: string, column = 1): Mistake => ({
    line: 0,
    column: (options.get(name)?.column ?? 1) + column - 1,
    message: `${name}: ${message}`,
  });
  const [wrong] = figureMistakes(values, { ...run, actions: run.timeline.map(({ action }) => action) });
  if (wrong) return inOption(wrong.field, wrong.message, wrong.column);
  const isUpToReaders = run.timeline.length === 0 || Boolean(query.actions?.length);
  if (run.at === null && !isUpToReaders)
    return inOption('until', `no ${query.until} comes in this transcript`);
  const { svg, width, height, title, alt } = figureOf(
    { ...run, at: run.at ?? run.end },
    {
      words: { en, ko }[query.lang ?? 'en'],
      theme: query.theme === 'projector' ? 'light' : (query.theme ?? 'auto'),
      follow: query.follow,
      view: viewNames.find((name) => name === query.view) ?? 'ring',
    },
  );
  return {
    script: `${site['src']}hashslot.js`,
    player: { title, ...site, src: `${site['src']}embed.htm`, ...given, transcript },
    image: {
      src: `data:image/svg+xml;base64,${btoa(toBytes(svg))}`,
      alt,
      width: `${width}`,
      height: `${height}`,
    },
  };
}

/** `at` is where the live figure ends; null if the note of `until` does not come. */
function carryOut(transcript: string, query: Query): (Triple & { at: number | null }) | Mistake {
  const { until, t } = query;
  if (toBytes(transcript).length > limits.bytes)
    return { line: 1, column: 1, message: `a figure's transcript has at most ${limits.bytes / 1024} kB` };
  const script = parseFigureScript(transcript, query);
  if (isMistake(script)) return script;
  const instants: number[] = [];
  const done = runTranscript(script, {
    onNote: ({ type, at }) => void (type === until && instants.push(at)),
  });
  if (isMistake(done)) return done;
  const { triple } = done;
  if (typeof until === 'number') return { ...triple, at: until };
  if (until === null || until === OUTCOME) return { ...triple, at: triple.end };
  return { ...triple, at: instants.find((at) => at >= (t ?? leadIn(triple.timeline))) ?? null };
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
