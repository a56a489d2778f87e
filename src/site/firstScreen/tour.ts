// Prerenders the tour's first step as HTML, with the layout of lessons/page/step/LessonPage.tsx.
// Boundary: runs in the build.
import { inputFrom } from '../../figures/picture/moment.ts';
import type { Catalogue } from '../../i18n/index.ts';
import { plainText } from '../../lessons/format/markdown.ts';
import { blocksHtml } from '../../lessons/format/markupHtml.ts';
import { tourIn } from '../../lessons/tour.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { tourStageTexts } from '../../scene/plain/tourTexts.ts';
import { WHOLE_WORLD_SUBJECT } from '../../story/subjects/subject.ts';
import { firstScreenSpecs } from './screens.ts';
import { momentOfScreen, renderScreenStill } from './still.ts';

export function tourScreen(words: Catalogue): string {
  const { parts } = tourIn(words.language);
  const part = parts[0];
  const step = parts[0]?.steps[0];
  const [size] = firstScreenSpecs.tour.sizes;
  if (!part?.title || !step?.does?.label || !size)
    throw new Error('the tour must begin with a title and a button');
  const moment = momentOfScreen(firstScreenSpecs.tour);
  const { deployment } = moment.facts.run.config;
  const texts = tourStageTexts(words.slotless.stage, words.tour, deployment === 'standalone');
  const { svg } = renderScreenStill(
    firstScreenSpecs.tour,
    { ...inputFrom(moment, words, WHOLE_WORLD_SUBJECT), texts },
    size,
  );
  const title = `<div class="lesson-title"><h1>${escapeHtml(plainText(step.headline ?? part.title))}</h1></div>`;
  const stage = `<div class="hs-stage first-still" data-deployment="${deployment}" data-view="${firstScreenSpecs.tour.view.name}">${svg}</div>`;
  const body = `<div class="lesson-body"><div class="prose">${blocksHtml(step.text, {})}</div></div>`;
  const button = `<button type="button" class="primary" data-loading="${escapeHtml(words.start.loading)}">${escapeHtml(plainText(step.does.label))}</button>`;
  const side = `<div class="lesson-side">${body}<div class="lesson-actions">${button}</div></div>`;
  const skip = `<a class="first-skip" href="?">${escapeHtml(words.tour.skip)}</a>`;
  const head = `<header class="lesson-head">${skip}</header>`;
  return `<div class="course first"><main class="lesson" data-kind="tour">${title}<div class="lesson-picture">${stage}</div>${side}${head}</main></div>`;
}
