// `hashslot figure`: a run or logs in, an SVG out, and the code that puts it into a page.
// Boundary: arguments, files and streams; src/figures/picture draws.
import { basename } from 'node:path';
import { logTexts } from '../../audit/logs/index.ts';
import type { LogStory } from '../../audit/logs/index.ts';
import { renderLogPicture } from '../../audit/logs/picture.ts';
import {
  releasedView,
  figureOf,
  figureThemes,
  isTooMuch,
  movingFigureOf,
  movingLimits,
  startOf,
  viewNames,
} from '../picture/index.ts';
import type { Figure, FigureOptions, ExceededLimit, ViewName } from '../picture/index.ts';
import { loadCatalogue } from '../../i18n/index.ts';
import { withProgramsOf } from '../../i18n/programs.ts';
import { printLink } from '../../runs/share/codec.ts';
import { languageCodes } from '../../runs/languages.ts';
import {
  MAX_START_US,
  MAX_WIDTH,
  MIN_WIDTH,
  NO_HEADLINE,
  parseKey,
  parseNames,
  parseWidth,
  stageViewIn,
  terminologies,
} from '../../runs/urls/query.ts';
import type { Query } from '../../runs/urls/query.ts';
import { RULES } from '../../runs/share/rules.ts';
import { isLocal, markdownCode, pageAddress, playerCode } from '../../runs/urls/snippet.ts';
import { markNamed, orMarks, parseTime, printTime } from '../../runs/transcript/index.ts';
import type { Mark } from '../../runs/transcript/index.ts';
import { headlineAt } from '../../runs/transcript/marks.ts';
import { figureMistakes } from '../../scene/figureMistakes.ts';
import { toPublish, withChoices } from './figureChoices.ts';
import { figureInputOf } from './figureInput.ts';
import type { FigureInput } from './figureInput.ts';
import { logsIn, readerOf } from '../../audit/cli/logFiles.ts';
import { expectFiles, UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';
import { mustBeWritable, save, warn, warnIgnored } from '../../node/cli/output.ts';
import { isAddress, isLink } from '../../node/cli/runInput.ts';

type ChosenFigureOptions = FigureOptions &
  Pick<Query, 'terms'> & { readonly at: number; readonly view: ViewName };

const tooMuch: Readonly<Record<ExceededLimit['exceeds'], string>> = {
  nodes: `a moving figure has at most ${movingLimits.nodes} servers and sentinels; leave out --animate`,
  seconds: `a moving figure lasts at most ${movingLimits.seconds} seconds; choose a part of the run with --from and --at`,
  kilobytes: `a moving figure has at most ${movingLimits.kilobytes} kB; choose a part of the run with --from and --at`,
};

export async function figure(given: Arguments): Promise<number> {
  const { files, values } = given;
  if (files.length === 0) expectFiles(files, 1);
  const out = values.get('out');
  if (out === undefined) throw new UsageError('--out NAME.svg is missing; see hashslot figure --help');
  const isMermaid = /\.mmd$/i.test(out);
  if (!isMermaid && !/\.svg$/i.test(out))
    throw new UsageError(
      `--out takes a name that ends in .svg or .mmd, not ${out}; the editor of hashslot open saves PNG and GIF`,
    );
  appearanceOptionsIn(values); // a wrong argument is refused before the run
  const site = siteIn(values.get('site'));
  if (isMermaid && site !== null)
    throw new UsageError('--site prints code for a picture, so it needs an .svg');
  mustBeWritable(out);
  const read = await inputOf(given);
  if ('outcomes' in read) return figureOfLogs(read, out, given);
  const { args, input } = toPublish(given, read);
  const options = await chosenIn(withChoices(args, input, isMermaid), input, isMermaid);
  warnOfUnused(args, options, isMermaid);
  const isExact = args.values.has('at') || options.at !== input.run.at;
  const made = args.flags.has('animate')
    ? movingFigureOf(input.run, { ...options, at: isExact ? options.at : undefined })
    : figureOf(input.run, options);
  if (isTooMuch(made)) throw new UsageError(tooMuch[made.exceeds]);
  if (made.isEmpty)
    warn(['the sequence diagram is empty, since it leaves out heartbeats; add a command or a fault']);
  if (made.omittedPlaces?.length)
    warn([
      `the picture leaves out ${made.omittedPlaces.join(', ')}, since it shows only what fits, and one grouping that tells servers apart; try --view flow with --bare, or --only`,
    ]);
  if (
    options.mesh &&
    options.view === 'ring' &&
    figureOf(input.run, { ...options, mesh: null }).svg === made.svg
  )
    warnIgnored(args, ['mesh'], 'it adds no line to this picture');
  save(out, (isMermaid && made.mermaid) || made.svg);
  if (site !== null) process.stdout.write(await codeFor(input, options, { site, made, file: basename(out) }));
  return 0;
}

const appearanceOptionsIn = (values: Arguments['values']) => ({
  named: choice(values, 'view', viewNames),
  theme: choice(values, 'theme', figureThemes),
  language: choice(values, 'lang', languageCodes) ?? 'en',
  terms: choice(values, 'terms', terminologies),
});

async function chosenIn(
  { flags, values }: Arguments,
  input: FigureInput,
  isMermaid: boolean,
): Promise<ChosenFigureOptions> {
  const moves = flags.has('animate');
  const { named, theme, language, terms } = appearanceOptionsIn(values);
  const words = await loadCatalogue(language, terms);
  const follow = parseKey(values.get('follow') ?? null) ?? input.follow;
  const usual = input.view ? stageViewIn(input.view) : releasedView(input.run, follow);
  const view = named ?? (isMermaid ? 'sequence' : usual);
  if (isMermaid && view !== 'sequence') throw new UsageError('Mermaid text (.mmd) needs --view sequence');
  if (values.has('from') && !moves && view !== 'sequence')
    throw new UsageError('--from needs --animate or --view sequence');
  if (moves && view === 'sequence')
    throw new UsageError('--animate draws the ring, Shards or Flow; a sequence diagram is still');
  const { run, marks = [] } = input;
  const at = timeIn(values, 'at', Math.max(run.at, MAX_START_US), marks) ?? run.at;
  const from = timeIn(values, 'from', at, marks) ?? (moves ? startOf(run, at) : undefined);
  return {
    words: withProgramsOf(run.config.version, words),
    terms: terms ?? null,
    theme,
    view,
    at,
    from,
    follow,
    only: onlyIn(values, input),
    headline: values.get('headline')?.trim() || null,
    mesh: flags.has('mesh') || null,
    bare: flags.has('bare') || null,
    width: widthIn(values.get('width')),
    marks,
  };
}

function warnOfUnused(args: Arguments, options: ChosenFigureOptions, isMermaid: boolean): void {
  const { headline, at, from = at, marks = [] } = options;
  if (options.view !== 'ring') warnIgnored(args, ['mesh'], 'only the ring draws these lines');
  if (isMermaid) warnIgnored(args, ['bare', 'width', 'theme'], 'Mermaid chooses the look of its diagram');
  const shown = [from, ...marks.map((mark) => mark.at).filter((time) => time > from && time <= at)];
  if (headline === NO_HEADLINE) {
    if (isMermaid) warnIgnored(args, ['headline'], 'Mermaid text always ends with the result');
  } else if (args.flags.has('animate') && shown.every((time) => headlineAt(marks, time)))
    warnIgnored(args, ['headline'], 'in a moving figure, the headlines of marks come first');
}

async function inputOf({ files, values }: Arguments): Promise<FigureInput | LogStory> {
  const encoding = values.get('encoding');
  const inputs = files.some((file) => isLink(file) || isAddress(file))
    ? []
    : files.map(readerOf(files, encoding));
  const { story, state } = logsIn(inputs);
  if (story) {
    const unused = state.filter((one) => inputs.includes(one));
    warn(
      logTexts.en.flaws([
        ...story.flaws,
        ...unused.map(({ name }) => ({ kind: 'noLog', source: name }) as const),
      ]),
    );
    return story;
  }
  expectFiles(files, 1);
  return figureInputOf(files[0] ?? '-', encoding, inputs[0]);
}

function figureOfLogs(story: LogStory, out: string, { flags, values }: Arguments): number {
  const known = ['out', 'lang', 'theme', 'width', 'headline', 'encoding'];
  const other = [...flags, ...values.keys()].find((name) => !known.includes(name));
  if (other !== undefined)
    throw new UsageError(`--${other} does not apply to logs, which become one sequence diagram`);
  if (!/\.svg$/i.test(out)) throw new UsageError('the picture of logs needs an .svg');
  const language = choice(values, 'lang', languageCodes) ?? 'en';
  const theme = choice(values, 'theme', figureThemes);
  const width = widthIn(values.get('width'));
  save(
    out,
    renderLogPicture(story, {
      language,
      theme,
      width,
      headline: values.get('headline')?.trim() || undefined,
    }),
  );
  return 0;
}

function choice<T extends string>(
  values: Arguments['values'],
  name: string,
  allowed: readonly T[],
): T | undefined {
  const value = values.get(name);
  const found = allowed.find((each) => each === value);
  if (value !== undefined && !found)
    throw new UsageError(`--${name} takes ${allowed.join(' or ')}, not ${value}`);
  return found;
}

function timeIn(
  values: Arguments['values'],
  name: string,
  latest: number,
  marks: readonly Mark[],
): number | undefined {
  const value = values.get(name);
  if (value === undefined) return undefined;
  const time = markNamed(marks, value)?.at ?? parseTime(value);
  if (time !== null && time <= latest) return time;
  throw new UsageError(
    `--${name} takes a time from 0s to ${printTime(latest)}${orMarks(marks.filter(({ at }) => at <= latest))}, not ${value}`,
  );
}

function onlyIn(values: Arguments['values'], { run }: FigureInput): readonly string[] | null {
  const only = values.get('only');
  if (only === undefined) return null;
  const actions = run.timeline.map(({ action }) => action);
  const [wrong] = figureMistakes(new URLSearchParams({ only }), { config: run.config, actions });
  if (wrong) throw new UsageError(`--only: ${wrong.message}`);
  return parseNames(only);
}

function widthIn(value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const width = parseWidth(value);
  if (width === null) throw new UsageError(`--width takes ${MIN_WIDTH} to ${MAX_WIDTH}, not ${value}`);
  return width;
}

/** Parses the value of --site into the URL of the site's first page, or throws. Null without that option. */
function siteIn(value: string | undefined): string | null {
  if (value === undefined) return null;
  if (!/^https?:\/\//i.test(value) || !URL.canParse(value))
    throw new UsageError('--site takes an address such as https://your.site/hashslot/');
  const { origin, pathname } = new URL(value);
  if (isLocal(origin)) warn([`--site: ${origin} only works on this computer`]);
  return origin + (/(?:\/|\.html)$/.test(pathname) ? pathname : `${pathname}/`);
}

/**
 * Returns the code that embeds a figure: its link, its Markdown and its HTML element, with empty lines
 * between.
 */
async function codeFor(
  { run, transcript }: FigureInput,
  { words, terms, theme, at, from, follow, view, only, headline, mesh, bare, width }: ChosenFigureOptions,
  { site: page, made, file }: { site: string; made: Figure; file: string },
): Promise<string> {
  const link = await printLink({
    ...run,
    at,
    hash: made.hash,
    rules: RULES,
    view: { ...run.view, playing: false },
  });
  if (link === null) warn(['this run is too large for a link']);
  const picture = { file, alt: made.alt, ...(bare && { height: made.height }) };
  const shared = {
    lang: words.language,
    follow,
    view,
  };
  const plays = from !== undefined && view !== 'sequence';
  const address =
    link && pageAddress({ page, link, query: { ...shared, ...(plays && { t: from, autoplay: true }) } });
  const query = {
    ...shared,
    terms,
    theme: theme === 'auto' ? null : theme,
    t: from ?? startOf(run, at),
    from: plays ? null : from,
    until: at,
    loop: plays || null,
    autoplay: true,
    only,
    headline,
    mesh,
    bare,
    width,
  };
  const element =
    (transcript ?? link) && playerCode({ page, query, link, transcript, title: made.title, picture });
  return `${[address, markdownCode(picture, address), element].filter((part) => part !== null).join('\n\n')}\n`;
}
