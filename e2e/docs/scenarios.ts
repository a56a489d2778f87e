// The scenarios of docs/reference/scenarios.md. Source: runs/scenarios, with the page's English titles.
import { create } from '../../src/engine/index.ts';
import { catalogue } from '../../src/i18n/en/index.ts';
import { guard } from '../../src/runs/scenarios/compared.ts';
import { deploymentOf, firstPresets, presets } from '../../src/runs/scenarios/presets.ts';
import { printTime, printTimed } from '../../src/runs/transcript/index.ts';
import { printDirective } from '../../src/runs/transcript/printSettings.ts';
import { printWorld } from '../../src/runs/transcript/world.ts';
import { block, code, entries, paragraphs, table } from './markdown.ts';
import type { Regions } from './markdown.ts';

const { deployments } = catalogue.slotless.labels;

function section({ name, config, seed, timeline, from }: (typeof presets)[number]): string {
  const { title, opening } = catalogue.scenarios[name];
  const about = opening ? `${opening.title}. ${opening.line}` : `${title}.`;
  const lines = [
    printWorld({ config: create(config, seed).config, seed }),
    ...timeline.map((timed) => `at ${printTimed(timed)}`),
    'run until=20s',
  ];
  return paragraphs(
    `### ${name}`,
    `${about} The page opens it at ${code(printTime(from))}.`,
    block(lines.join('\n')),
  );
}

export const scenarios: Regions = {
  overview: table(
    ['name', 'deployment', 'title on the page', 'what it shows'],
    presets.map((preset) => [
      `[${code(preset.name)}](#${preset.name})`,
      deploymentOf(preset),
      catalogue.scenarios[preset.name].title,
      catalogue.scenarios[preset.name].summary,
    ]),
  ),
  deployments: table(
    ['deployment', 'opens', 'when a master dies'],
    entries(firstPresets).map(([deployment, name]) => [
      code(deployment),
      code(name),
      `${deployments[deployment].survives}.`,
    ]),
  ),
  guarded: code(Object.entries(guard).map(printDirective).join(' ')),
  transcripts: paragraphs(...presets.map(section)),
};
