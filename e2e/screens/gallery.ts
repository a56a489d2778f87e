// The walks of the gallery: its page, the editor, and the still of each figure at each mark and at its end.
import { NARROW, figureOf, viewNames } from '../../src/figures/picture/index.ts';
import { loadCatalogue } from '../../src/i18n/index.ts';
import { exampleNames, readExample } from '../../src/figures/gallery/examples.ts';
import type { ExampleName } from '../../src/figures/gallery/examples.ts';
import { embedExample } from '../../src/figures/gallery/write.ts';
import * as page from './page.ts';
import type { Tab } from './tab.ts';
import type { JudgeScreen, Walk } from './walk.ts';

/** Virtual time. */
const DRAWN_MS = 10_000;

async function walkFigure(tab: Tab, look: JudgeScreen, name: ExampleName): Promise<void> {
  const { run, query } = embedExample(readExample(name, tab.language), tab.language);
  const options = {
    words: await loadCatalogue(tab.language),
    theme: 'auto',
    view: viewNames.find((view) => view === query.view),
    follow: query.follow,
    marks: run.marks,
    width: tab.device.name === 'phone' ? NARROW : (query.width ?? undefined),
  } as const;
  for (const { name: moment, at } of [...run.marks, { name: 'end', at: run.at }]) {
    await page.showStill(tab, figureOf(run, { ...options, at }).svg);
    await look(moment);
  }
}

async function walkPage(tab: Tab, look: JudgeScreen): Promise<void> {
  await page.openGallery(tab);
  if (!(await tab.has(page.GALLERY))) throw new Error('the site has no gallery: npm run build');
  await look('start', { isTextOnly: true });
}

/** The text field is in a shadow root, and the figure is an image. So this judges what is around them. */
async function walkEditor(tab: Tab, look: JudgeScreen): Promise<void> {
  await page.openEditor(tab, 'failover');
  if (!(await tab.pass(DRAWN_MS, { has: page.PREVIEW }))) throw new Error('the editor shows no figure');
  await look('start');
  await page.showCode(tab);
  await look('code');
  await page.showExamples(tab);
  await look('examples', { isTextOnly: true });
}

/** None has a mode for presenting. */
const walkOf = (name: string, go: Walk['go']): Walk => ({
  group: 'gallery',
  name,
  go: async (tab, look) => (tab.device.name === 'present' ? undefined : go(tab, look)),
});

export const galleryWalks: readonly Walk[] = [
  walkOf('page', walkPage),
  walkOf('editor', walkEditor),
  ...exampleNames.map((name) => walkOf(name, (tab, look) => walkFigure(tab, look, name))),
];
