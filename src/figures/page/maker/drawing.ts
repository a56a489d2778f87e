// Draws a figure as a still or as an animation, with the same code as the command line.
import { carryOutOn, isTooMuch, movingView, views } from '../../picture/index.ts';
import type { Figure, FigureOptions, MovingFigure, ExceededLimit } from '../../picture/index.ts';
import { englishCatalogues, loadCatalogues } from '../../../i18n/index.ts';
import { withProgramsOf } from '../../../i18n/programs.ts';
import { recordUse } from '../../../web/offline/usage.ts';
import type { EngineQueue } from './engineQueue.ts';
import type { FigureDesign } from './options.ts';

async function drawingOptionsOf({ run, choices }: FigureDesign, at: number): Promise<FigureOptions> {
  const { language, terms, only, follow, headline, bare, mesh, width, theme, from } = choices;
  const catalogues = await loadCatalogues(language).catch(() => englishCatalogues);
  const words = withProgramsOf(run.config.version, catalogues[terms]);
  recordUse(words.language);
  return {
    words,
    only,
    follow,
    headline,
    bare,
    keepsBackground: theme === 'dark', // its light text could not be read on a white page
    mesh,
    width,
    theme,
    at,
    from: Math.min(from, at),
    marks: run.marks,
  };
}

/** Draws a still. If the design's language cannot be loaded, the labels are in English. */
export async function drawStill(
  design: FigureDesign,
  at: number,
  queue: EngineQueue,
  signal: AbortSignal,
): Promise<{ readonly figure: Figure; readonly lacksLanguage: boolean }> {
  const options = await drawingOptionsOf(design, at);
  const work = views[design.choices.view].still(design.run, options);
  const figure = await queue.run((engine) => carryOutOn(engine, work, signal), signal);
  return { figure, lacksLanguage: options.words.language !== design.choices.language };
}

/** Why an animation is refused: it exceeds a limit, or its time range has nothing to play. */
export type AnimationRefusal = ExceededLimit['exceeds'] | 'empty';

export async function drawAnimation(
  design: FigureDesign,
  queue: EngineQueue,
  signal: AbortSignal,
): Promise<MovingFigure | AnimationRefusal> {
  const { run, choices } = design;
  if (choices.from === choices.until) return 'empty';
  const options = await drawingOptionsOf(design, choices.until);
  const work = movingView(choices.view).moving(
    run,
    choices.until === run.at ? { ...options, at: undefined } : options,
  );
  const figure = await queue.run((engine) => carryOutOn(engine, work, signal), signal);
  return isTooMuch(figure) ? figure.exceeds : figure;
}
