// The pictures inside a code block's element: its still, and with `animate` the run as a moving picture.
// Boundary: attributes of <img> and <source>; block.ts has checked the run and the options.
import { gzipSync, strToU8 } from 'fflate';
import { catalogues as en } from '../../i18n/en/index.ts';
import { catalogues as ko } from '../../i18n/ko/index.ts';
import { leadIn } from '../../runs/transcript/leadIn.ts';
import { NO_HEADLINE, stageViewNames } from '../../runs/urls/query.ts';
import type { Query } from '../../runs/urls/query.ts';
import { headlineAt } from '../../runs/transcript/index.ts';
import type { Mark } from '../../runs/transcript/index.ts';
import { toBytes } from '../../runs/transcript/bytes.ts';
import {
  NARROW,
  releasedView,
  figureOf,
  isTooMuch,
  movingFigureOf,
  movingLimits,
  viewNames,
} from '../picture/index.ts';
import type { AnswerCache, Figure, FigureRun } from '../picture/index.ts';

export type Attributes = Readonly<Record<string, string>>;
export type MarkedRun = FigureRun & { readonly marks: readonly Mark[] };

/** The width of a bare figure's picture, px: that of an article's text. */
const WIDE = 680;
const ON_PHONES = '(max-width: 559px)';
/** The media query of a moving picture. The element finds the picture by it. */
const WITH_MOTION = 'screen and (prefers-reduced-motion: no-preference)';

const widthOf = ({ width, bare }: Query): number | undefined => width ?? (bare ? WIDE : undefined);

const optionsOf = (
  run: MarkedRun,
  { lang, terms, theme, view, from, follow, only, headline, bare, mesh }: Query,
) => ({
  words: { en, ko }[lang ?? 'en'][terms ?? 'master'],
  theme: theme === 'projector' ? ('light' as const) : (theme ?? 'auto'),
  view: viewNames.find((name) => name === view) ?? (view ? 'ring' : releasedView(run, follow)),
  from: from ?? undefined,
  marks: run.marks,
  follow,
  only,
  headline,
  bare,
  mesh,
});

/** Draws the still that substitutes for the live figure. As there, a mark's headline takes precedence. */
function stillOf(run: MarkedRun, query: Query, answers: AnswerCache, width = widthOf(query)): Figure {
  const headline =
    query.headline === NO_HEADLINE ? NO_HEADLINE : (headlineAt(run.marks, run.at) ?? query.headline);
  return figureOf(run, { ...optionsOf(run, query), headline, width, answers });
}

const sizeOf = ({ width, height }: Figure): Attributes => ({ width: `${width}`, height: `${height}` });

const base64 = ({ svg }: Figure): string => `data:image/svg+xml;base64,${btoa(toBytes(svg))}`;

/**
 * Returns a figure as a percent-encoded data URL. A moving picture is repetitive, and base64 would hide that
 * from gzip.
 */
const escaped = ({ svg }: Figure): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

const stillForPhones = (
  run: MarkedRun,
  query: Query,
  answers: AnswerCache,
  addressOf = base64,
): Attributes => {
  const still = stillOf(run, query, answers, NARROW);
  return { media: ON_PHONES, srcset: addressOf(still), ...sizeOf(still) };
};

/**
 * Returns the `<source>` elements for screens, which show the instant at which the figure begins. A sequence
 * diagram would be empty there, and shows its end.
 */
function waitingSources(
  run: MarkedRun,
  query: Query,
  answers: AnswerCache,
  hasNarrow: boolean,
): Attributes[] {
  const at = query.t ?? query.from ?? leadIn(run.timeline);
  if (at >= run.at || run.timeline.length === 0 || query.view === 'sequence')
    return hasNarrow ? [stillForPhones(run, query, answers)] : [];
  const source = (media: string, width?: number): Attributes => {
    const still = stillOf({ ...run, at }, query, answers, width);
    return { media, srcset: base64(still), ...sizeOf(still) };
  };
  return [...(hasNarrow ? [source(`screen and ${ON_PHONES}`, NARROW)] : []), source('screen')];
}

/**
 * Returns a block's title, its `<img>` and its `<source>` elements. The image shows the outcome, and is used
 * for print.
 */
export function stillsOf(run: MarkedRun, query: Query, answers: AnswerCache) {
  const still = stillOf(run, query, answers);
  return {
    title: still.title,
    image: { src: base64(still), alt: still.alt, ...sizeOf(still) } as Attributes,
    sources: waitingSources(run, query, answers, query.bare === true && still.width > NARROW),
  };
}

/** What a block's moving pictures may add to its page, kB with gzip. */
const BUDGET_KB = 150;

export const OVER_BUDGET = `its moving picture would add more than ${BUDGET_KB} kB with gzip to the page; shorten it with t= or until=`;

const isOverBudget = (sources: readonly Attributes[]): boolean =>
  gzipSync(strToU8(sources.map(({ srcset }) => srcset).join(''))).length > BUDGET_KB * 1000;

/** The `<source>` elements of a figure that moves, or why it cannot. */
export function movingSourcesOf(run: MarkedRun, query: Query): readonly Attributes[] | string {
  if (query.view && !stageViewNames.some((name) => name === query.view))
    return `view=${query.view} has no moving picture`;
  if (run.timeline.length === 0) return 'the transcript has no action';
  const answers: AnswerCache = new Map(); // too many frames to keep for other blocks
  const draw = (width: number | undefined) =>
    movingFigureOf(run, {
      ...optionsOf(run, query),
      at: typeof query.until === 'number' ? run.at : undefined,
      from: query.t ?? query.from ?? undefined,
      width,
      answers,
    });
  const source = (media: string, figure: Figure) => ({ media, srcset: escaped(figure), ...sizeOf(figure) });
  const wide = draw(widthOf(query));
  if (isTooMuch(wide)) return `a moving picture has at most ${movingLimits[wide.exceeds]} ${wide.exceeds}`;
  if (isOverBudget([source(WITH_MOTION, wide)])) return OVER_BUDGET;
  const narrow = wide.width > NARROW ? draw(NARROW) : null;
  if (!narrow || isTooMuch(narrow)) return [source(WITH_MOTION, wide)];
  const sources = [
    source(`${WITH_MOTION} and ${ON_PHONES}`, narrow),
    source(WITH_MOTION, wide),
    stillForPhones(run, query, answers, escaped),
  ];
  return isOverBudget(sources) ? OVER_BUDGET : sources;
}
