// A view of the stage as a figure, still or moving. Each frame of a moving one is the still of its instant, but for its streams.
import { clock } from '../../i18n/index.ts';
import type { HeadlineText } from '../../i18n/index.ts';
import { restAfter, restAroundRedirect } from '../../runs/timeline/results.ts';
import { isKeylessRun } from '../../scene/diagram/keyCounts.ts';
import type { StageView } from '../../scene/stage/view.ts';
import { createStillRenderer, stagePrinter } from '../../scene/stage/still.ts';
import type { StillDrawing } from '../../scene/stage/still.ts';
import { subjectOfAuthorText } from '../../story/subjects/authored.ts';
import { drawnBounds } from './drawnBounds.ts';
import { movingLimits } from './figure.ts';
import type { Figure, FigureOptions, FigureRun, FigureTheme, MovingFigure, ExceededLimit } from './figure.ts';
import { createFlipbook } from './flipbook.ts';
import { authored, footHeight, surroundOf, headHeight, paragraphOf, widthOf } from './surround.ts';
import { inputFrom, saidAt, seenIn, versionsAt } from './moment.ts';
import { omittedPlacesIn } from './omittedPlaces.ts';
import { beatsOf, restingOnResults, startOf } from './pace.ts';
import { watch } from './watch.ts';
import type { Moment, Watcher } from './watch.ts';
import type { Work } from './work.ts';
import { PATTERN_CSS } from '../../scene/draw/streamPatterns.ts';
import type { SvgPrinter } from '../../scene/draw/svgPrinter.ts';

/** The most headlines in the description of a moving figure. It names the first ones and the last one. */
const MAX_DESCRIBED_HEADLINES = 10;

interface Shot extends Pick<StillDrawing, 'layers' | 'patterned'>, Pick<Moment, 'at' | 'hash'> {
  readonly said: HeadlineText;
  readonly seen: string;
  readonly versions: string;
  readonly ownScale?: number;
  readonly omittedPlaces?: Figure['omittedPlaces'];
}

const USUAL_HEIGHT = 440;
/** The room that a still keeps above and below its drawing, px. */
const STILL_MARGIN_PX = 16;

/** The part of the stage that a figure shows, px from the stage's top. */
interface VerticalRange {
  readonly top: number;
  readonly bottom: number;
}

/** Returns the part of a stage of this height that a shot draws on, with a margin. */
function usedRangeOf({ layers }: Shot, height: number): VerticalRange {
  const { top = 0, bottom = height } = drawnBounds(layers.flat().join('')) ?? {};
  return {
    top: Math.max(0, Math.floor(top - STILL_MARGIN_PX)),
    bottom: Math.min(height, Math.ceil(bottom + STILL_MARGIN_PX)),
  };
}

/** Returns the height of the stage in a figure, px. `last` is the moment at which the picture ends. */
function stageHeight(run: FigureRun, last: Moment, { bare, only }: FigureOptions, view: StageView): number {
  if (!bare) return USUAL_HEIGHT;
  const nodes = last.nodes.filter(({ name }) => only?.includes(name) ?? true);
  const isParted = run.timeline.some(({ action }) => action.type === 'cut' && !action.oneWay);
  const isEmpty = run.timeline.length === 0 && !run.config.rate && !run.config.preload;
  return view.bareHeight({
    nodes,
    deployment: last.facts.run.config.deployment,
    data: last.data,
    isParted,
    isEmpty,
  });
}

const printers = new Map<FigureTheme, SvgPrinter>();

/** Returns the printer that all figures of a theme share. It caches which style rules apply to an element. */
function printerFor(theme: FigureTheme): SvgPrinter {
  const printer = printers.get(theme) ?? stagePrinter(theme);
  printers.set(theme, printer);
  return printer;
}

/**
 * Returns the functions that draw single moments of a figure, and print them as a file. `height` is that of
 * the stage, px.
 */
function createStudio(
  run: FigureRun,
  options: FigureOptions,
  watcher: Watcher,
  height: number,
  view: StageView,
) {
  const { words, theme = 'light', only, leastScale, isCompared } = options;
  const width = widthOf(options);
  const isBare = options.bare === true;
  const settings = {
    only,
    leastScale,
    isCompared,
    isBare,
    hasMesh: options.mesh === true,
    isKeyless: isKeylessRun(run.config, run.timeline),
  };
  const printer = printerFor(theme);
  const draw = createStillRenderer({ width, height }, printer, view);
  /**
   * Draws the watcher's last moment. A view may be drawn twice, since the first drawing tells which data it
   * has room for.
   */
  function* shoot(moment: Moment, { isEnd = true, isStill = false } = {}): Work<Shot> {
    const { at, hash } = moment;
    const news = saidAt(moment, words, isEnd);
    const said = authored(news, at, options);
    const subject =
      said === news ? news.subject : subjectOfAuthorText(said.headline, moment.facts, news.subject);
    const versions = versionsAt(moment);
    if (moment.nodes.length === 0)
      return { at, hash, said, versions, layers: [], patterned: () => [], seen: '' }; // an empty lab
    const input = { ...inputFrom(moment, words, subject), ...settings, isStill };
    const first = draw(input);
    const wanted = view.wants?.(first.scene.layout);
    const { layers, patterned, scene } = wanted
      ? draw({ ...input, data: yield* watcher.dataWith(wanted) })
      : first;
    const omittedPlaces = omittedPlacesIn(scene, input, view);
    const seen = seenIn(scene, input);
    const { ownScale } = scene;
    return { at, hash, said, versions, layers, patterned, omittedPlaces, seen, ownScale };
  }
  /**
   * Returns the figure's size, and functions that print its texts and files. `head` is the room above the
   * stage, px.
   */
  function sheet(head: number, { top, bottom }: VerticalRange = { top: 0, bottom: height }) {
    const size = { width, height: head + bottom - top + footHeight(options) };
    const texts = ({ said, at, versions }: Shot): string[] =>
      surroundOf(said, { at, versions, height: size.height }, printer, options);
    const file = (shot: Shot, parts: { stage: string; texts: string; told: string; css?: string }): string =>
      printer.file({
        ...size,
        language: words.language,
        title: shot.said.headline,
        description: paragraphOf(parts.told, shot.said.line, shot.seen),
        body: `<g transform="translate(0,${head - top})">${parts.stage}</g>${parts.texts}`,
        css: parts.css,
        isClear: isBare && !options.keepsBackground,
      });
    const still = (shot: Shot): string =>
      file(shot, { stage: shot.layers.flat().join(''), texts: texts(shot).join(''), told: stamped(shot) });
    return { size, texts, file, still };
  }
  return { shoot, sheet };
}

const stamped = ({ at, said }: Shot): string => `${clock(at)} ${said.headline}`;

function* stillOf(run: FigureRun, options: FigureOptions, view: StageView): Work<Figure> {
  const watcher = watch(run, options.follow ?? null);
  const moment = yield* watcher.momentAt(options.at ?? run.at);
  const height = stageHeight(run, moment, options, view);
  const { shoot, sheet } = createStudio(run, options, watcher, height, view);
  const shot = yield* shoot(moment, { isStill: true });
  // A bare still keeps its height, since the live figure that replaces it takes that over.
  const shown = options.bare ? undefined : usedRangeOf(shot, height);
  const { size, still } = sheet(headHeight(shot.said, options), shown);
  const { headline, line } = shot.said;
  const alt = paragraphOf(headline, options.bare ? shot.seen : line);
  return {
    ...size,
    svg: still(shot),
    title: headline,
    alt,
    hash: shot.hash,
    versions: shot.versions,
    ownScale: shot.ownScale,
    omittedPlaces: shot.omittedPlaces,
  };
}

/** The shots at which the headline changes. */
function shotsWithNewHeadline(shots: readonly Shot[]): readonly Shot[] {
  const changes = shots.filter(({ said }, i) => said.headline !== shots[i - 1]?.said.headline);
  return changes.filter((_, i) => i < MAX_DESCRIBED_HEADLINES - 1 || i === changes.length - 1);
}

function* movingOf(
  run: FigureRun,
  options: FigureOptions,
  view: StageView,
): Work<MovingFigure | ExceededLimit> {
  const until = options.at ?? run.at;
  const from = Math.min(until, options.from ?? startOf(run, until));
  const watcher = watch(run, options.follow ?? null);
  const end = yield* watcher.momentAt(until);
  const { shoot, sheet } = createStudio(run, options, watcher, stageHeight(run, end, options, view), view);
  if (end.nodes.length > movingLimits.nodes) return { exceeds: 'nodes' };
  // Queues and evictions change all the time anyway.
  const hasDots = view.moving !== undefined && end.data?.isHeavy === true;
  const paced = yield* beatsOf(watcher, {
    from,
    until,
    marks: options.marks,
    hasDots,
  });
  if (!paced) return { exceeds: 'seconds' };
  const restOf = (at: number): number =>
    restAfter(at, end.facts.notes, [...run.timeline, ...(options.marks ?? [])]);
  const lastAt = options.at ?? restOf(until);
  const beats = restingOnResults(paced, (at) =>
    Math.min(lastAt, restAroundRedirect(at, restOf(at), end.facts.notes, end.facts.run.config)),
  );
  const shots: (Shot & { readonly ms: number })[] = [];
  for (const { at, ms } of beats)
    shots.push({ ...(yield* shoot(yield* watcher.momentAt(at), { isEnd: at === lastAt })), ms });
  const last = yield* shoot(view.wants || lastAt > until ? yield* watcher.momentAt(lastAt) : end);
  const { size, texts, file, still } = sheet(Math.max(...shots.map(({ said }) => headHeight(said, options))));
  const book = createFlipbook(beats.map(({ ms }) => ms));
  const changes = shotsWithNewHeadline(shots);
  const svg = file(last, {
    stage: book.body(shots.map(({ layers, patterned }) => (hasDots ? layers : patterned()))),
    texts: book.body(shots.map((shot) => [texts(shot)])),
    told: paragraphOf(...changes.map(stamped)),
    css: book.css() + (hasDots ? '' : PATTERN_CSS),
  });
  if (new TextEncoder().encode(svg).length > movingLimits.kilobytes * 1000) return { exceeds: 'kilobytes' };
  return {
    ...size,
    svg,
    title: last.said.headline,
    alt: paragraphOf(...changes.map(({ said }) => said.headline), last.said.line),
    hash: end.hash,
    omittedPlaces: last.omittedPlaces,
    frames: shots.map((shot) => ({ at: shot.at, ms: shot.ms, svg: () => still(shot) })),
  };
}

export const figuresOf = (view: StageView) => ({
  still: (run: FigureRun, options: FigureOptions) => stillOf(run, options, view),
  moving: (run: FigureRun, options: FigureOptions) => movingOf(run, options, view),
});
