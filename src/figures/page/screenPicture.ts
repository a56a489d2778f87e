// Draws what is on the screen as a PNG: one world, or both worlds of a comparison with its result.
// Boundary: the caller has anonymized the run if need be, and copies the picture.
import { comparisonPicture, worldStills } from '../comparison/picture.ts';
import { carryOutOn, views } from '../picture/index.ts';
import type { Figure } from '../picture/index.ts';
import type { Work } from '../picture/work.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { Both } from '../../runs/comparison/result.ts';
import type { SharedRun } from '../../runs/share/run.ts';
import { describeResult } from '../../story/compare/resultText.ts';
import { withOwnEngine } from '../../worker/page/ownEngine.ts';
import { useStore } from '../../web/store/index.ts';
import { currentComparisonResult } from '../../web/store/runs/comparisonResult.ts';
import { shownView } from '../../web/store/stage/views.ts';
import { figureFileName } from './maker/pictures.ts';
import { renderPng } from './maker/raster.ts';
import { shownTheme } from '../../web/panels/share/shownTheme.ts';
import { comparedView } from '../../web/panels/share/sides.ts';

const draw = (work: Work<Figure>): Promise<Figure> =>
  withOwnEngine((engine) => carryOutOn(engine, work, new AbortController().signal));

async function figureOfScreen(run: SharedRun, names: Both<string>, words: Catalogue): Promise<Figure> {
  const state = useStore.getState();
  const common = { words, theme: shownTheme(), follow: state.followed };
  const { beside, at, marks, view } = run;
  const first = { ...run, presetName: state.run?.preset ?? undefined };
  if (!beside) return draw(views[shownView(state)].still(first, { ...common, marks }));
  const result = currentComparisonResult();
  const options = {
    ...common,
    title: view.title,
    names,
    view: comparedView(),
    described: result && { result, text: describeResult(result, [run, beside], names, words) },
  };
  return comparisonPicture(await worldStills([first, { ...beside, at }], options, draw), at, options);
}

/** `names` are those of the compared worlds, if there are two. */
export async function screenPicture(run: SharedRun, names: Both<string>, words: Catalogue): Promise<File> {
  const figure = await figureOfScreen(run, names, words);
  return new File([await renderPng(figure, 'white')], figureFileName(figure, '.png'), { type: 'image/png' });
}
