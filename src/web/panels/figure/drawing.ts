// Draws a figure as a still or as an animation, with the same code as the command line.
import { carryOutOn, movingView, views } from '../../../export/figure';
import type { Figure, FigureOptions, MovingFigure, ExceededLimit } from '../../../export/figure';
import { loadCatalogue } from '../../../i18n';
import { withProgramsOf } from '../../../i18n/programs';
import { recordUse } from '../../offline/usage';
import type { EngineQueue } from './engineQueue';
import type { FigureDesign } from './options';

async function drawingOptionsOf({ run, choices }: FigureDesign, at: number): Promise<FigureOptions> {
  const { language, terms, only, follow, headline, bare, mesh, width, theme, from } = choices;
  const words = withProgramsOf(run.config.version, await loadCatalogue(language));
  recordUse(language);
  return {
    words,
    terms,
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

export async function drawStill(
  design: FigureDesign,
  at: number,
  queue: EngineQueue,
  signal: AbortSignal,
): Promise<Figure> {
  const work = views[design.choices.view].still(design.run, await drawingOptionsOf(design, at));
  return queue.run((engine) => carryOutOn(engine, work, signal), signal);
}

export async function drawAnimation(
  design: FigureDesign,
  queue: EngineQueue,
  signal: AbortSignal,
): Promise<MovingFigure | ExceededLimit> {
  const { run, choices } = design;
  const options = await drawingOptionsOf(design, choices.until);
  const work = movingView(choices.view).moving(
    run,
    choices.until === run.at ? { ...options, at: undefined } : options,
  );
  return queue.run((engine) => carryOutOn(engine, work, signal), signal);
}
