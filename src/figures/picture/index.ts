// A run as a picture that stands alone, made without a browser: for the command line, Share and Markdown plugins.
// Boundary: the same run and options give the same bytes; nothing is read or saved here.
import type { Figure, FigureOptions, FigureRun, MovingFigure, ExceededLimit } from './figure.ts';
import { stillSequence } from './sequence.ts';
import { figuresOf } from './stage.ts';
import { carryOut, carryOutCached } from './work.ts';
import type { AnswerCache, Work } from './work.ts';
import { defaultView } from '../../runs/scenarios/defaultView.ts';
import { NO_HEADLINE, stageViewIn, stageViewNames } from '../../runs/urls/query.ts';
import type { StageViewName } from '../../runs/urls/query.ts';
import { stageViews } from '../../scene/views.ts';

export { figureThemes, isTooMuch, movingLimits } from './figure.ts';
export type {
  Figure,
  AnimationStill,
  FigureOptions,
  FigureRun,
  FigureTheme,
  MovingFigure,
  ExceededLimit,
} from './figure.ts';
export { NARROW } from './surround.ts';
export { startOf } from './pace.ts';
export { carryOutOn } from './work.ts';
export type { AnswerCache } from './work.ts';

interface View {
  readonly still: (run: FigureRun, options: FigureOptions) => Work<Figure>;
  /** Draws the moving figure. Absent if the view does not move. */
  readonly moving?: (run: FigureRun, options: FigureOptions) => Work<MovingFigure | ExceededLimit>;
}

/**
 * Wraps a view's `still` so that a given headline replaces those of marks, since a still shows only one
 * instant.
 */
const withGivenHeadline =
  (still: View['still']): View['still'] =>
  (run, options) => {
    const { headline, marks = [] } = options;
    const isGiven = Boolean(headline) && headline !== NO_HEADLINE;
    return still(
      run,
      isGiven ? { ...options, marks: marks.map((mark) => ({ ...mark, headline: null })) } : options,
    );
  };

function stageFigures(name: StageViewName): Required<View> {
  const { still, moving } = figuresOf(stageViews[name]);
  return { still: withGivenHeadline(still), moving };
}

/** The ways to draw a run. A page carries out their work with `carryOutOn`. */
export const views = {
  ...(Object.fromEntries(stageViewNames.map((name) => [name, stageFigures(name)])) as Record<
    StageViewName,
    Required<View>
  >),
  sequence: { still: withGivenHeadline(stillSequence) },
} as const satisfies Readonly<Record<string, View>>;

export type ViewName = keyof typeof views;
export const viewNames = Object.keys(views) as ViewName[];

/** Returns the view to use for a moving figure. A sequence diagram does not move, and gets another. */
export const movingView = (view?: ViewName) => views[stageViewIn(view)];

/** Returns the view for a figure that names none. It stays the same across releases. */
export const releasedView = (run: FigureRun, follow: string | null = null): StageViewName =>
  defaultView({ ...run, follow }, 'released');

interface DrawingOptions extends FigureOptions {
  readonly view?: ViewName;
  /** Figures of the same run that are given the same cache share its simulation. */
  readonly answers?: AnswerCache;
}

const draw = <T>(work: Work<T>, { answers }: DrawingOptions): T =>
  answers ? carryOutCached(work, answers) : carryOut(work);

/** Draws a still figure of the run at one instant. */
export const figureOf = (run: FigureRun, options: DrawingOptions): Figure =>
  draw<Figure>(views[options.view ?? releasedView(run, options.follow)].still(run, options), options);

/** Draws the run from `from` to `at` as an SVG that moves without scripts, or says which limit it exceeds. */
export const movingFigureOf = (run: FigureRun, options: DrawingOptions): MovingFigure | ExceededLimit =>
  draw(movingView(options.view ?? releasedView(run, options.follow)).moving(run, options), options);
