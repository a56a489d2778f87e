// Prerenders the first screens of both pages as HTML templates, in every language. screens.ts lists the screens.
// Boundary: runs in the build. boot.ts chooses among these templates.
import { transpose } from 'd3';
import { inputFrom, saidAt } from '../../figures/picture/moment.ts';
import type { Moment } from '../../figures/picture/watch.ts';
import { loadCatalogue } from '../../i18n/index.ts';
import type { Catalogue, HeadlineText } from '../../i18n/index.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { languageCodes } from '../../runs/languages.ts';
import { TOUR } from '../../runs/urls/query.ts';
import { placePrompt } from '../../scene/diagram/promptPlacement.ts';
import { sceneObstacles } from '../../scene/diagram/boxPlacement.ts';
import { estimateTextWidth, fontSizesFor } from '../../scene/diagram/fontSizes.ts';
import type { BootOptions } from '../../web/firstScreen/boot.ts';
import { articleStageSize, KILL_TARGET, firstScreenSpecs, sceneParameters } from './screens.ts';
import type { Size } from './screens.ts';
import { momentOfScreen, renderScreenStill } from './still.ts';
import { tourScreen } from './tour.ts';

export { versionsInBrief } from '../../lessons/versionsInBrief.ts';
export { prepareTour } from '../../lessons/tour.ts';
export { startEarlyWorker } from '../../worker/page/earlyWorker.ts';
export { boot, fitPicture, showFirstScreen } from '../../web/firstScreen/boot.ts';

type Page = 'index' | 'embed';
type Moments = Readonly<Record<'cluster' | 'killed', Moment>>;

export const bootOptions: BootOptions = {
  parameters: sceneParameters,
  screens: Object.entries(firstScreenSpecs).flatMap(([name, { address }]) =>
    address ? { name, ...address } : [],
  ),
  languages: languageCodes,
};

/** The Kill button's sizes on a phone, where it has the least room. The padding is that of both sides. */
const BUTTON_FONT_PX = 14;
const BUTTON_PADDING_PX = 22;
const BUTTON_HEIGHT_PX = 32;

const killLabel = ({ offers }: Catalogue): string =>
  offers.names.kill({ who: KILL_TARGET, whom: '', amount: 0 });

/**
 * Returns the <template> with the stage's SVG in one size. `data-box` has that size and the position of the
 * Kill button, which after a press says that the page is loading. A button to the left of its node is
 * positioned by its right edge, so that it keeps its distance when the picture is scaled and the button is not.
 */
function pictureTemplate(name: keyof Moments, moment: Moment, size: Size, words: Catalogue): string {
  const { svg, scene } = renderScreenStill(
    firstScreenSpecs[name],
    { ...inputFrom(moment, words), isPlayground: true },
    size,
  );
  const shown = sceneObstacles(scene, { type: fontSizesFor(size.width, 'auto'), measure: estimateTextWidth });
  const label = name === 'killed' ? words.start.loading : killLabel(words);
  const width = Math.round(estimateTextWidth(label, 'plain', BUTTON_FONT_PX)) + BUTTON_PADDING_PX;
  const button = { width, height: BUTTON_HEIGHT_PX };
  const { left = 0, top = 0 } = placePrompt({ ...scene.layout, shown }, KILL_TARGET, button) ?? {};
  const anchorShare = left + width < (scene.layout.positions.get(KILL_TARGET)?.x ?? 0) ? 1 : 0;
  const box = [size.width, size.height, left + anchorShare * width, top, anchorShare]
    .map(Math.round)
    .join(' ');
  return `<template class="picture-${name}" lang="${words.language}" data-box="${box}">${svg}</template>`;
}

/**
 * Returns a skeleton of the live page: its layout with the headline and the stage, and all other areas empty.
 */
function pageSkeleton(page: Page, { headline, line }: HeadlineText, stage: string, tourLink = ''): string {
  const sentence = `<div class="sentence"><p class="headline">${escapeHtml(headline)}</p><p class="quiet">${escapeHtml(line)}</p></div>`;
  const scene = `<div class="scene">${sentence}<div class="stage-frame">${stage}</div></div>`;
  if (page === 'embed') return `<main class="embed first">${scene}<div class="transport"></div></main>`;
  const header = '<header class="header"><h1 class="logo">hash<span>slot</span></h1></header>';
  const main = `<main class="main" data-comparing="false">${scene}<div class="stage-controls"></div>${tourLink}</main>`;
  const rest = '<div class="phone-bar"></div><div class="panels"></div><div class="transport"></div>';
  return `<div class="page first" data-presenting="false" data-drawer="closed">${header}${main}${rest}</div>`;
}

function clusterScreen(page: Page, { cluster, killed }: Moments, words: Catalogue): string {
  const after = Object.entries({ ...saidAt(killed, words, false), loading: words.start.loading });
  const data = after.flatMap(([name, text]) =>
    typeof text === 'string' ? ` data-${name}="${escapeHtml(text)}"` : [],
  );
  const button = `<button type="button" class="primary danger" value="${KILL_TARGET}"${data.join('')}>${escapeHtml(killLabel(words))}</button>`;
  const stage = `<div class="first-stage"><div class="hs-stage" data-deployment="cluster"></div><div class="prompt">${button}</div></div>`;
  const tourLink = `<a class="tour-door" href="?${TOUR}">${escapeHtml(words.tour.door)}</a>`;
  return pageSkeleton(page, saidAt(cluster, words), stage, tourLink);
}

/** Whether a page prerenders this size. Only the playground draws a tall, upright ring, and only a figure is in an article. */
const isSizeOf = (page: Page, size: Size): boolean =>
  page === 'index' ? size !== articleStageSize : size.width >= size.height;

function templatesIn(words: Catalogue, page: Page, moments: Moments): string[] {
  const template = (name: string, html: string): string =>
    `<template class="first-${name}" lang="${words.language}">${html}</template>`;
  const waiting = `<p class="course-waiting">${escapeHtml(words.labels.page.loading)}</p>`;
  const sizes = firstScreenSpecs.cluster.sizes.filter((size) => isSizeOf(page, size));
  return [
    template('cluster', clusterScreen(page, moments, words)),
    template('placeholder', pageSkeleton(page, { headline: words.labels.page.loading, line: '' }, '')),
    template('lesson', `<main class="course">${waiting}</main>`),
    page === 'index' ? template('tour', tourScreen(words)) : '',
    ...sizes.flatMap((size) =>
      (['cluster', 'killed'] as const).map((name) => pictureTemplate(name, moments[name], size, words)),
    ),
  ];
}

/** Returns the HTML of all first-screen templates of a page, in all languages. */
export async function renderFirstScreens(page: Page): Promise<string> {
  const catalogues = await Promise.all(languageCodes.map((language) => loadCatalogue(language)));
  const moments = {
    cluster: momentOfScreen(firstScreenSpecs.cluster),
    killed: momentOfScreen(firstScreenSpecs.killed),
  };
  // Pictures of the same size are placed next to each other, so that gzip finds what they share.
  return transpose<string>(catalogues.map((words) => templatesIn(words, page, moments)))
    .flat()
    .join('');
}
