// The first screen of both pages as HTML: the default scene at its first instant, drawn by the scene's own code in a few sizes.
// Boundary: runs in the build. boot.ts chooses among these templates, and the style sheets colour them.
import { transpose } from 'd3';
import { create } from '../../engine';
import { inputFrom, saidAt } from '../../export/figure/moment';
import { watch } from '../../export/figure/watch';
import { carryOut } from '../../export/figure/work';
import { loadCatalogue } from '../../i18n';
import type { Catalogue, Said } from '../../i18n';
import { escapeHtml } from '../../runs/share/escapeHtml';
import { languageCodes } from '../../runs/share/languages';
import { firstPresets, preloaded, presetNamed } from '../../runs/share/presets';
import { TOUR, parseQuery } from '../../runs/share/query';
import { promptSpot } from '../../scene/diagram/promptSpot';
import { shownIn } from '../../scene/diagram/spot';
import type { StageInput } from '../../scene/diagram/stage';
import { roughly, typeScale } from '../../scene/diagram/type';
import type { SheetElement } from '../../scene/draw/sheet';
import { drawSheet } from '../../scene/draw/still';
import type { BootOptions } from './boot';
import { createStaging } from '../../scene/diagram/staging';
import { ring } from '../../scene/ring';

export { boot, fit } from './boot';

type Page = 'index' | 'embed';

/** The stage in a narrow frame, on a phone, in an article, on a small laptop, a tablet and a large laptop. Other stages scale the nearest picture. */
const sizes = [
  { width: 320, height: 300 },
  { width: 390, height: 340 },
  { width: 720, height: 432 },
  { width: 900, height: 490 },
  { width: 820, height: 630 },
  { width: 1060, height: 670 },
];

const preset = presetNamed(firstPresets.cluster) as NonNullable<ReturnType<typeof presetNamed>>;
const TARGET = 'n1';

/** These change how the scene is played or shown, but not its first picture. */
const harmless = ['theme', 'lang', 'speed', 'autoplay', 'until', 'loop', 'problems'];
const others = [...Object.keys(parseQuery('')), 'class', 'live', TOUR].filter(
  (name) => !harmless.includes(name),
);

export const bootOptions: BootOptions = {
  scene: {
    ...Object.fromEntries(others.map((name) => [name, null])),
    scenario: preset.name,
    deployment: 'cluster',
    seed: String(preset.seed),
  },
  languages: languageCodes,
};

/** A still has no roles and no names, so that tests and screen readers wait for the live nodes. The keys come with those. */
function markup({ name, attributes, children, textContent }: SheetElement): string {
  if (/^hs-layer-(?:keys|client-button)$/.test(attributes.get('class') ?? '')) return '';
  const inside = escapeHtml(textContent) + children.map(markup).join('');
  if (name === 'g' && inside === '') return '';
  const kept = [...attributes].filter(
    ([key]) => !/^(?:role|tabindex|aria-.*|data-(?:node|role|slots|claims))$/.test(key),
  );
  const written = kept.map(
    ([key, value]) =>
      ` ${key}="${escapeHtml(value).replaceAll(/(\.\d)\d+(?=[^\d]|$)/g, key === 'd' ? '$1' : '$&')}"`,
  );
  return `<${name}${written.join('')}>${inside}</${name}>`;
}

function picture(input: StageInput, size: (typeof sizes)[number], kill: string, language: string): string {
  const { root, scene } = drawSheet(createStaging(size, roughly, ring), input);
  const shown = shownIn(scene, { type: typeScale(size.width, 'auto'), measure: roughly });
  const button = { width: Math.round(roughly(kill, 'plain', 13)) + 24, height: 32 };
  const { left = 0, top = 0 } = promptSpot({ ...scene.layout, shown }, TARGET, button) ?? {};
  const box = [size.width, size.height, left, top].map(Math.round).join(' ');
  const svg = `<svg viewBox="0 0 ${size.width} ${size.height}" aria-hidden="true">${root.children.map(markup).join('')}</svg>`;
  return `<template class="first-picture" lang="${language}" data-box="${box}">${svg}</template>`;
}

/** The boxes of the live page, without what is in them. */
function screen(page: Page, { headline, line }: Said, stage: string, door = ''): string {
  const sentence = `<div class="sentence"><p class="headline">${escapeHtml(headline)}</p><p class="quiet">${escapeHtml(line)}</p></div>`;
  const field = page === 'index' ? `<div class="key-field"></div>${door}` : '';
  const scene = `<div class="scene">${sentence}<div class="stage-frame">${stage}</div>${field}</div>`;
  if (page === 'embed') return `<main class="embed first">${scene}<div class="transport"></div></main>`;
  const header = '<header class="header"><h1 class="logo">hash<span>slot</span></h1></header>';
  return `<div class="page first">${header}<main class="main" data-comparing="false">${scene}</main><div class="panels"></div><div class="transport"></div></div>`;
}

function templatesIn(words: Catalogue, page: Page): readonly string[] {
  const { config, seed } = preloaded(preset, null);
  const moment = carryOut(
    watch({ config: create(config, seed).config, seed, timeline: [] }, null).momentAt(preset.from),
  );
  const kill = words.offers.names.kill({ who: TARGET, whom: '', amount: 0 });
  const button = `<div class="prompt"><button type="button" class="primary danger" value="${TARGET}">${escapeHtml(kill)}</button></div>`;
  const stage = `<div class="first-stage"><div class="hs-stage" data-deployment="cluster"></div>${button}</div>`;
  const door = `<a class="tour-door" href="?${TOUR}">${escapeHtml(words.tour.door)}</a>`;
  const waiting = `<p class="course-waiting">${escapeHtml(words.labels.page.loading)}</p>`;
  const template = (name: string, html: string): string =>
    `<template class="${name}" lang="${words.language}">${html}</template>`;
  return [
    template('first-screen', screen(page, saidAt(moment, words), stage, door)),
    template('first-lesson', `<main class="course">${waiting}</main>`),
    template('first-placeholder', screen(page, { headline: words.labels.page.loading, line: '' }, '')),
    ...sizes.map((size) => picture(inputFrom(moment, words), size, kill, words.language)),
  ];
}

export async function firstScreen(page: Page): Promise<string> {
  const catalogues = await Promise.all(languageCodes.map(loadCatalogue));
  // The languages of one picture are neighbours, so that gzip finds what they share.
  return transpose<string>(catalogues.map((words) => [...templatesIn(words, page)]))
    .flat()
    .join('');
}
