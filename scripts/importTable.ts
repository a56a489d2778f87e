// Who may import whom. ARCHITECTURE.md explains the order, and src/tidy.long.test.ts holds the sources to it.

const base = [
  'engine/kernel',
  'engine/versions',
  'engine/log',
  'engine/config',
  'engine/names',
  'engine/servers',
  'engine/actions/ranges',
  'engine/server/keyspace/slot',
];
const onServer = [...base, 'engine/server'];
const processes = [
  ...onServer,
  'engine/cluster',
  'engine/sentinel',
  'engine/client',
  'engine/operator',
  'engine/terminal',
  'engine/machine',
];
const inWorld = [...processes, 'engine/world', 'engine/checkers', 'engine/logging'];
/** Files of the engine that others may import without the rest of it. */
const publicFiles = [
  'engine',
  'engine/record',
  'engine/versions',
  'engine/log',
  'engine/config',
  'engine/names',
  'engine/servers',
  'engine/actions/notes',
  'engine/actions/fields',
  'engine/actions/ranges',
  'engine/actions/refusals',
  'engine/survey/facts',
  'engine/survey/view',
  'engine/server/keyspace/slot',
];

/** Outside the engine, a folder imports only those before it in this list. */
const portable = ['runs', 'worker', 'lessons', 'i18n', 'story', 'scene', 'export'];
/** The audit stands on the playground. Of the page, only the panels may import it. */
const audit = ['read', 'verdict', 'fix', 'findings', 'advice', 'trials', 'texts', 'report', 'logs'].map(
  (name) => `audit/${name}`,
);
const web = [
  'player',
  'offline',
  'firstScreen',
  'store',
  'view',
  'ui',
  'panels',
  'app',
  'embed',
  'site',
  'articles',
  'gallery',
  'editor',
  'manual',
].map((name) => `web/${name}`);
const node = ['node/bridge', 'node/cli', 'api'];

const inOrder = (names: readonly string[]) =>
  Object.fromEntries(names.map((name, index) => [name, [...publicFiles, ...names.slice(0, index)]]));

const viewParts = [
  'type:engine/survey/views/relationsView',
  'type:engine/survey/views/dataView',
  'type:engine/survey/views/growthView',
  'type:engine/survey/views/placementView',
  'type:engine/survey/views/loadView',
  'type:engine/survey/views/serviceView',
  'type:engine/survey/views/clientView',
  'type:engine/survey/views/timerView',
  'type:engine/survey/views/storageView',
  'type:engine/survey/views/messageView',
];

/** Folder -> the folders that it may import, besides itself. From a `type:` folder it may import types only. */
const folders: Readonly<Record<string, readonly string[]>> = {
  'engine/kernel': [],
  'engine/versions': [],
  'engine/log': ['engine/versions'],
  'engine/lua': [],
  'engine/ipAddress': [],
  'engine/config': [
    'engine/ipAddress',
    'engine/kernel',
    'engine/versions',
    'engine/names',
    'engine/servers',
    'engine/actions/ranges',
  ],
  'engine/names': [],
  'engine/servers': ['engine/names', 'engine/versions', 'type:engine/actions/ranges'],
  'engine/actions/ranges': [],
  'engine/server/keyspace/slot': [],
  'engine/server': [...base, 'engine/lua'],
  'engine/cluster': onServer,
  'engine/sentinel': onServer,
  'engine/client': onServer,
  'engine/operator': onServer,
  'engine/machine': onServer,
  'engine/terminal': [...onServer, 'engine/operator', 'engine/machine'],
  'engine/logging': processes,
  'engine/record': [...processes, 'type:engine/actions/fields', 'type:engine/checkers'],
  'engine/checkers': [...processes, 'type:engine/record'],
  'engine/survey/facts': [],
  'engine/survey/views/relationsView': ['type:engine/versions'],
  'engine/survey/views/placementView': [],
  'engine/survey/views/loadView': ['type:engine/actions/ranges'],
  'engine/survey/views/serviceView': [],
  'engine/survey/views/storageView': [],
  'engine/survey/views/dataView': [
    'type:engine/survey/views/storageView',
    'type:engine/survey/views/placementView',
    'type:engine/survey/views/loadView',
  ],
  'engine/survey/views/clientView': ['type:engine/survey/views/loadView'],
  'engine/survey/views/timerView': [],
  'engine/survey/views/growthView': ['type:engine/actions/refusals', 'type:engine/operator'],
  'engine/survey/views/messageView': ['type:engine/cluster'],
  'engine/survey/view': ['type:engine/checkers', 'type:engine/versions', ...viewParts],
  'engine/world': [...processes, 'engine/checkers', 'type:engine/survey/view'],
  'engine/actions/notes': ['engine/actions/fields', 'type:engine/record'],
  'engine/actions/fields': ['engine/actions/ranges', 'engine/versions'],
  'engine/actions/refusals': [],
  'engine/actions': [...inWorld, 'engine/record', 'engine/actions/fields', 'type:engine/actions/refusals'],
  'engine/availability': [...inWorld, 'type:engine/survey/view'],
  'engine/survey': [
    ...inWorld,
    'engine/availability',
    'type:engine/record',
    'engine/actions',
    'engine/actions/notes',
    'type:engine/actions/refusals',
    'engine/survey/facts',
    'type:engine/survey/view',
  ],
  'engine/insight': [
    ...inWorld,
    'engine/actions',
    'engine/actions/notes',
    'engine/survey',
    'engine/survey/facts',
    'type:engine/survey/view',
    'type:engine/record',
    'engine',
  ],
  engine: [
    ...inWorld,
    'engine/record',
    'engine/actions',
    'engine/actions/fields',
    'engine/actions/refusals',
    'engine/survey',
    'type:engine/survey/facts',
    'type:engine/survey/view',
    'engine/insight',
  ],
  ...inOrder([...portable, ...web]),
  ...inOrder([...portable, ...audit, ...node]),
  story: [...publicFiles, ...portable.slice(0, -1)],
  'web/panels': [...publicFiles, ...portable, ...audit, ...web.slice(0, web.indexOf('web/panels'))],
  'web/player': ['type:i18n'], // it runs in other people's pages
};

/** Package -> the folders that may import it. The engine is in none of these lists. */
const packages: Readonly<Record<string, readonly string[]>> = {
  react: ['web/ui', 'web/panels', 'web/app', 'web/embed', 'web/editor'],
  'react-dom': ['web/ui', 'web/panels', 'web/app', 'web/embed', 'web/editor'],
  d3: ['scene', 'export', 'web/firstScreen', 'web/view'],
  'virtual:thumbnails': ['web/panels'],
  zustand: ['web/store', 'web/panels'],
  'mdast-util-from-markdown': ['lessons'],
  mdast: ['lessons'],
  'markdown-it': ['web/manual'],
  'github-slugger': ['web/manual'],
  'highlight.js': ['web/manual'],
  minisearch: ['web/site'],
  '@codemirror': ['web/editor'],
  fflate: ['export', 'web/panels'],
  gifenc: ['web/panels'],
  luaparse: ['engine/lua'],
  sirv: ['node/cli'],
  'node:': node,
};

export const pureFolders = /^src\/(engine|runs\/timeline)\/(?!testdata\/)/;

/** The entry of a file in the table: its folder under src, a folder of the engine, or the file itself. */
function folderOf(path: string): string {
  const alone = path.slice('src/'.length, -'.ts'.length);
  if (alone in folders) return alone;
  const [, top = '', second = '', ...rest] = path.split('/');
  return ['engine', 'audit', 'web', 'node'].includes(top) && rest.length > 0 && second !== 'testdata'
    ? `${top}/${second}`
    : top;
}

export const table = { folders, packages, folderOf };

/** In scene/, the folders of one layer import each other, and the layers before it. */
const sceneLayers = [
  ['key/text'],
  ['diagram', 'signs', 'clients'],
  ['story', 'key', 'offers'],
  ['menus'],
  ['draw'],
];
const belowViews = ['other', ...sceneLayers.flat()];
const sceneFolders: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(
    sceneLayers.flatMap((layer, at) =>
      layer.map((name) => [name, ['other', 'type:draw', ...sceneLayers.slice(0, at + 1).flat()]]),
    ),
  ),
  ring: belowViews,
  shards: belowViews,
  flow: belowViews,
  sequence: belowViews,
  plain: [...belowViews, 'flow'],
  'draw/still': [...belowViews, 'ring'],
};

function sceneFolderOf(path: string): string {
  const [, file = '', folder = 'other'] = /^src\/scene\/((\w+)\/.+)\.ts$/.exec(path) ?? [];
  return file in sceneFolders ? file : folder;
}

/** The order within scene/. What is in none of its folders is `other`, and is left to `table`. */
export const sceneTable = {
  folders: { ...sceneFolders, other: Object.keys(sceneFolders) },
  packages: {
    ...Object.fromEntries(Object.keys(packages).map((name) => [name, ['other']])),
    d3: ['other', ...Object.keys(sceneFolders)],
  },
  folderOf: sceneFolderOf,
};
