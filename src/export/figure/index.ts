// A run as a picture that stands alone, made without a browser: for the command line, Share and Markdown plugins.
// Boundary: the same run and options give the same bytes; nothing is read or saved here.
import type { Figure, FigureOptions, FigureRun, MovingFigure, TooMuch } from './figure';
import { stillSequence } from './sequence';
import { figuresOf } from './stage';
import { carryOut } from './work';
import type { Work } from './work';
import { defaultView } from '../../runs/share/defaultView';
import { NO_HEADLINE, stageViewIn, stageViewNames } from '../../runs/share/query';
import type { StageViewName } from '../../runs/share/query';
import { stageViews } from '../../scene/views';

export { figureThemes, isTooMuch, movingLimits } from './figure';
export type {
  Figure,
  FigureFrame,
  FigureOptions,
  FigureRun,
  FigureTheme,
  MovingFigure,
  TooMuch,
} from './figure';
export { NARROW } from './frame';
export { startOf } from './pace';
export { carryOutOn } from './work';

interface View {
  readonly still: (run: FigureRun, options: FigureOptions) => Work<Figure>;
  /** Absent if the view does not move. */
  readonly moving?: (run: FigureRun, options: FigureOptions) => Work<MovingFigure | TooMuch>;
}

/** A still shows one instant, so a headline that is given for it replaces those of marks. */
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

/** A sequence diagram does not move. */
export const movingView = (view?: ViewName) => views[stageViewIn(view)];

/** The view of a figure that names none. */
export const releasedView = (run: FigureRun, follow: string | null = null): StageViewName =>
  defaultView({ ...run, follow }, 'released');

/** The run, paused at an instant. */
export const figureOf = (run: FigureRun, options: FigureOptions & { readonly view?: ViewName }): Figure =>
  carryOut<Figure>(views[options.view ?? releasedView(run, options.follow)].still(run, options));

/** The run from `from` to `at`, as an SVG that moves without scripts. */
export const movingFigureOf = (
  run: FigureRun,
  options: FigureOptions & { readonly view?: ViewName },
): MovingFigure | TooMuch =>
  carryOut(movingView(options.view ?? releasedView(run, options.follow)).moving(run, options));
