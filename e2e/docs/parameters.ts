// The parameters in docs/reference/element.md. Source: runs/urls/query.ts. The compiler asks for each new one.
import { MAX_PRELOAD, MAX_SEED, keyNamings } from '../../src/engine/config.ts';
import { versions } from '../../src/engine/versions/index.ts';
import { optionNames } from '../../src/figures/codeBlock/info.ts';
import { MAX_FOLLOWED_KEYS } from '../../src/runs/urls/followedKeys.ts';
import { languageCodes } from '../../src/runs/languages.ts';
import { firstPresets } from '../../src/runs/scenarios/presets.ts';
import {
  MAX_SPEED,
  MAX_WIDTH,
  MIN_SPEED,
  MIN_WIDTH,
  controlSets,
  terminologies,
  themes,
  views,
} from '../../src/runs/urls/query.ts';
import type { Query } from '../../src/runs/urls/query.ts';
import { code, codes, entries, table } from './markdown.ts';
import type { Regions } from './markdown.ts';

type Row = readonly [meaning: string, values: string, only?: 'page' | 'figure'];

const FLAG = codes(['yes', 'no']);

const rows: Readonly<Record<Exclude<keyof Query, 'problems'>, Row>> = {
  scenario: ['the world', 'a [scenario](scenarios.md)'],
  deployment: ['opens its first scenario', codes(Object.keys(firstPresets))],
  version: ['the version of all servers', codes(versions)],
  compare: [
    'a second world',
    'a scenario, a version, [`guarded` or `sentinel-or-cluster`](scenarios.md#two-side-by-side)',
    'page',
  ],
  seed: ['the seed', `0 to ${MAX_SEED}`],
  preload: ['keys at the start', `0 to ${MAX_PRELOAD}`],
  'key-names': [
    'how they are named; by default `app` in a figure or with `follow`, else `background`',
    codes(keyNamings),
  ],
  t: ['where it starts', 'a time, such as `12.5s`, or a mark'],
  speed: ['simulated seconds a second', `${MIN_SPEED} to ${MAX_SPEED}, or a fraction such as \`1/50\``],
  autoplay: ['whether it plays at once', FLAG],
  theme: ['the colours', codes(themes)],
  lang: ['the language', codes(languageCodes)],
  terms: [
    'the word in labels and generated texts; commands, replies and your own text stay',
    codes(terminologies),
    'figure',
  ],
  view: ['what is shown; the last two only in a figure', codes(views)],
  follow: [
    'shows its value at each server',
    `a key, or up to ${MAX_FOLLOWED_KEYS} with spaces between them. Several choose Shards in a cluster. If the run uses the whole text as a key, it is one key.`,
  ],
  from: ['where a sequence diagram begins; the default of `t`', 'a time, or a mark', 'figure'],
  until: ['where it ends', 'a time, a mark, a type of [note](notes.md), or `outcome`', 'figure'],
  loop: ['starts again after the end', FLAG, 'figure'],
  controls: ['the bar below it', codes(controlSets), 'figure'],
  actions: ['what readers may do; empty for nothing', '[actions](actions.md), separated by `;`', 'figure'],
  selected: ['marks a node', 'a name, such as `n4`', 'figure'],
  field: ['shows the field for a key', FLAG, 'figure'],
  traffic: ['shows the Traffic slider; by default, if servers are slowed or have a pool', FLAG, 'figure'],
  only: ['the servers that it is about', 'names, such as `n1 n4`', 'figure'],
  headline: ['your own words', 'a text, or `none`', 'figure'],
  mesh: ['lines between nodes that know each other, on a ring of up to 12', FLAG, 'figure'],
  bare: ['[no box and no bar](../articles.md#show-less)', FLAG, 'figure'],
  width: ['its greatest width, in px', `${MIN_WIDTH} to ${MAX_WIDTH}`, 'figure'],
  present: ['large letters; it waits for [a clicker](element.md#in-slides)', FLAG],
  lesson: ['opens a built-in lesson', 'its name, such as `lost`', 'page'],
  step: ["the lesson's step", 'its number or name', 'page'],
  moves: [
    'challenges the reader with a solution of the puzzle',
    'positions of its moves, such as `1-4`',
    'page',
  ],
  beat: ['challenges the reader to beat the design after the `#` in that level', 'no value', 'page'],
  design: ['opens the world on the [design board](../design.md)', 'no value', 'page'],
};

export const parameters: Regions = {
  parameters: table(
    ['parameter', 'meaning', 'values', 'only in', 'code block'],
    entries(rows).map(([name, [meaning, values, only = '']]) => [
      code(name),
      meaning,
      values,
      only,
      optionNames.includes(name) ? 'yes' : 'no',
    ]),
  ),
};
