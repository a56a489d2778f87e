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
  'engine/client/blockingTime',
  'engine/client/programs',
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
  'engine/client/blockingTime',
  'engine/client/programs',
  'engine/survey/facts',
  'engine/survey/view',
  'engine/server/keyspace/slot',
];

/** What is said, in import order. */
const story = [
  'state',
  'history',
  'commands',
  'chapters',
  'compare',
  'subjects/subject',
  'subjects',
  'situations',
  'answer',
  'facts',
  'sentence',
].map((name) => `story/${name}`);
/** What can be done, in import order. */
const offers = [
  'actions',
  'risks',
  'available',
  'warnings',
  'gestures',
  'mitigation',
  'suggestions',
  'menus',
].map((name) => `offers/${name}`);
/** The drawing code that all views share, in import order. */
const sharedScene = ['diagram', 'clients', 'signs', 'draw', 'stage'].map((name) => `scene/${name}`);
/** The views. They do not import each other, so that each can load on its own. */
const views = ['ring', 'shards', 'flow', 'sequence'].map((name) => `scene/${name}`);
const scene = [...sharedScene, ...views, 'scene/plain', 'scene'];
const beforeStory = ['runs', 'worker', 'i18n'];
/** What drawing code may import from outside scene. It cannot choose a headline or an offer: the subject is its input. */
const sceneInputs = [
  ...beforeStory,
  'story/state',
  'story/commands',
  'story/subjects/subject',
  'type:offers/actions',
];
/** The only texts that the element has. */
const startTexts = ['i18n/en/start', 'i18n/ko/start'];
const doubleTap = 'web/ui/browser/doubleTap';
/** What needs neither a page nor Node, in import order. */
const portable = [
  ...startTexts,
  ...beforeStory,
  ...story,
  'story',
  ...offers,
  'offers',
  'search',
  ...scene,
  'export',
];
const web = [
  doubleTap,
  ...['offline', 'firstScreen', 'store', 'view', 'ui', 'panels', 'app'].map((name) => `web/${name}`),
];
const audit = ['read', 'verdict', 'fix', 'findings', 'advice', 'trials', 'texts', 'report', 'logs'].map(
  (name) => `audit/${name}`,
);
/** The products without their pages and commands, in import order. */
const productLogic = ['figures', 'design', 'lessons', ...audit];
const products = ['figures', 'design', 'lessons', 'audit'];
/** All that the playground may import of the products. */
export const productEntries = products.map((name) => `${name}/page/lazy`);
const productPages = [
  'figures/page/player',
  'figures/page',
  'figures/page/embed',
  'design/page',
  'lessons/page',
  'audit/page',
];
/** What writes the site's other pages, in import order. The editor lists the gallery's examples. */
const written = [
  'site/template',
  'site/search',
  'site/browser',
  'figures/gallery',
  'figures/page/editor',
  'lessons/articles',
  'site',
];
const commands = ['node/cli', ...products.map((name) => `${name}/cli`)];
const node = ['node', 'node/bridge', ...commands, 'api'];
const components = ['web/ui', 'web/panels', 'web/app', ...productPages.slice(1), 'figures/page/editor'];

/** Lets each folder import those before it, the engine's public files, and `others`. */
const inOrder = (names: readonly string[], others: readonly string[] = []) =>
  Object.fromEntries(
    names.map((name, index) => [name, [...publicFiles, ...others, ...names.slice(0, index)]]),
  );

const viewImports = [...publicFiles, ...sceneInputs, ...sharedScene];

const surveyViewFiles = [
  'type:engine/survey/views/relationsView',
  'type:engine/survey/views/dataView',
  'type:engine/survey/views/growthView',
  'type:engine/survey/views/placementView',
  'type:engine/survey/views/loadView',
  'type:engine/survey/views/serviceView',
  'type:engine/survey/views/clientView',
  'type:engine/survey/views/applicationView',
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
  'engine/rangeCheck': ['engine/ipAddress', 'type:engine/actions/ranges'],
  'engine/configTypes': [
    'type:engine/kernel',
    'type:engine/versions',
    'type:engine/servers',
    'type:engine/actions/ranges',
  ],
  'engine/config': [
    'type:engine/configTypes',
    'engine/rangeCheck',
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
  'engine/client/programs': ['type:engine/server'],
  'engine/client/blockingTime': [],
  'engine/client': [...onServer, 'engine/client/blockingTime', 'engine/client/programs'],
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
    'type:engine/survey/views/applicationView',
    'type:engine/survey/views/storageView',
    'type:engine/survey/views/placementView',
    'type:engine/survey/views/loadView',
  ],
  'engine/survey/views/applicationView': [],
  'engine/survey/views/clientView': [
    'type:engine/survey/views/loadView',
    'type:engine/survey/views/applicationView',
  ],
  'engine/survey/views/timerView': [],
  'engine/survey/views/growthView': ['type:engine/actions/refusals', 'type:engine/operator'],
  'engine/survey/views/messageView': ['type:engine/cluster'],
  'engine/survey/view': [
    'type:engine/checkers',
    'type:engine/forecast',
    'type:engine/versions',
    ...surveyViewFiles,
  ],
  'engine/world': [...processes, 'engine/checkers', 'type:engine/survey/view'],
  'engine/actions/notes': ['engine/actions/fields', 'type:engine/record'],
  'engine/actions/fields': ['engine/actions/ranges', 'engine/versions'],
  'engine/actions/refusals': ['engine/names'],
  'engine/actions': [...inWorld, 'engine/record', 'engine/actions/fields', 'type:engine/actions/refusals'],
  'engine/availability': [...inWorld, 'type:engine/survey/view'],
  'engine/forecast': [...inWorld, 'engine/actions', 'type:engine/survey/view'],
  'engine/survey': [
    'engine/forecast',
    ...inWorld,
    'engine/availability',
    'type:engine/record',
    'engine/actions',
    'engine/actions/notes',
    'type:engine/actions/refusals',
    'engine/survey/facts',
    'type:engine/survey/view',
  ],
  'engine/application': [...inWorld, 'engine/survey', 'type:engine/survey/view'],
  'engine/parts': [
    ...inWorld,
    'engine',
    'engine/application',
    'engine/actions',
    'engine/forecast',
    'engine/survey',
    'engine/insight',
  ],
  'engine/insight': [
    ...inWorld,
    'engine/forecast',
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
    'engine/parts',
  ],
  ...inOrder([...portable, ...productLogic]),
  ...inOrder(web, portable),
  ...inOrder(['web/panels', 'web/app'], [...portable, ...web.slice(0, -2), ...productEntries]),
  ...inOrder([...productPages, ...written], [...portable, ...productLogic, ...web, ...productEntries]),
  ...Object.fromEntries(
    products.map((name) => [
      `${name}/page/lazy`,
      [...publicFiles, ...portable, ...web, name, `${name}/page`],
    ]),
  ),
  ...inOrder(node, [...portable, ...productLogic]),
  ...Object.fromEntries(
    commands.map((name) => [name, [...publicFiles, ...portable, ...productLogic, ...node.slice(0, -1)]]),
  ),
  ...inOrder(sharedScene, sceneInputs),
  ...Object.fromEntries(views.map((view) => [view, viewImports])),
  'scene/sequence': [...viewImports, 'story/chapters'], // its rows are chapters
  'scene/plain': [...viewImports, 'scene/flow'], // the tour's form of Flow
  worker: [...publicFiles, 'runs', 'engine/parts'],
  i18n: [...publicFiles, ...startTexts, 'runs', 'worker', 'type:lessons'],
  ...Object.fromEntries(startTexts.map((file) => [file, ['type:i18n']])),
  'figures/page/player': ['type:i18n', ...startTexts, doubleTap], // it runs in other people's pages
};

/** Package -> the folders that may import it. The engine is in none of these lists. */
const packages: Readonly<Record<string, readonly string[]>> = {
  react: components,
  'react-dom': components,
  d3: [...scene, 'export', 'figures', 'site', 'web/view'],
  'lucide-react': components,
  'virtual:thumbnails': ['web/panels'],
  zustand: ['web/store', 'web/panels', 'design/page', 'lessons/page', 'audit/page'],
  'mdast-util-from-markdown': ['lessons'],
  mdast: ['lessons'],
  'markdown-it': ['site'],
  'github-slugger': ['site'],
  'highlight.js': ['site'],
  minisearch: ['search', 'site/search'],
  '@codemirror': ['figures/page/editor'],
  fflate: ['figures', 'audit/page'],
  gifenc: ['figures/page'],
  luaparse: ['engine/lua'],
  '@exodus': ['node/cli'],
  sirv: ['node/cli'],
  'node:': node,
};

/** The files of the engine's optional parts, by the start of their paths. The core may import only their types. */
const optionalPaths = {
  shell: [
    'terminal/',
    'actions/lab/',
    'actions/terminal.ts',
    ...['conf', 'confLines', 'createMachine', 'files', 'installation'].map((name) => `machine/${name}.ts`),
  ],
  operator: ['operator/', 'actions/operate.ts', 'actions/convert.ts'],
  sentinel: [
    'sentinel/',
    'actions/reconfigure.ts',
    'forecast/sentinelOutlook.ts',
    'forecast/sentinels.ts',
    'survey/context/sentinelContext.ts',
    'survey/failover/sentinelMessages.ts',
  ],
  lua: ['lua/', 'server/scripts/'],
  migration: ['cluster/migration/'],
  bridge: ['cluster/wire/', 'cluster/outside.ts', 'client/sockets.ts', 'actions/bus.ts', 'actions/socket.ts'],
  application: ['application/'],
  queries: ['insight/', 'log/', 'logging/texts.ts'],
  views: ['survey/tiles/', 'survey/placement/'],
  commands: [
    'server/commands/catalogue.ts',
    ...['hrandfield', 'keyspace', 'restore'].map((name) => `server/commands/${name}.ts`),
    ...['administration', 'members', 'setslot', 'slots', 'slotStats'].map(
      (name) => `cluster/commands/${name}.ts`,
    ),
    'server/payload/read',
    'server/payload/size.ts',
    'server/collections/',
    'server/streams/',
  ],
};

/** The files in those folders that belong to the core, mostly since its observers need them. */
const corePaths = [
  'terminal/interactive.ts',
  'operator/state.ts',
  ...['currentMaster', 'linkState', 'periods', 'select', 'state', 'tally'].map(
    (name) => `sentinel/${name}.ts`,
  ),
  ...['limits', 'scripting', 'sha1', 'shapes'].map((name) => `server/scripts/${name}.ts`),
  ...['hooks', 'task'].map((name) => `cluster/migration/${name}.ts`),
  'insight/command.ts',
  'insight/keyCopies.ts',
  'survey/tiles/resyncs.ts',
  ...['focus', 'keyCounts', 'sample', 'traces', 'trails'].map((name) => `survey/placement/${name}.ts`),
  'server/collections/doubles.ts',
];

const startsWithOneOf = (path: string, starts: readonly string[]): boolean =>
  starts.some((start) => path.startsWith(`src/engine/${start}`));

/** Whether a file belongs to an optional part of the engine, or installs one. */
export const isOptionalEngineFile = (path: string): boolean =>
  startsWithOneOf(path, ['parts/', ...Object.values(optionalPaths).flat()]) &&
  !startsWithOneOf(path, corePaths);

export const pureFolders = /^src\/(engine|runs\/timeline)\/(?!testdata\/)/;

/** Returns a file's entry in the table: the file itself, or the deepest folder around it that is listed. */
function folderOf(path: string): string {
  const steps = path
    .slice('src/'.length)
    .replace(/\.tsx?$/, '')
    .split('/');
  const [top = '', second = ''] = steps;
  const listed = steps.map((_, i) => steps.slice(0, i + 1).join('/')).findLast((name) => name in folders);
  const needsRow = ['story', 'offers', 'scene', 'engine', 'audit', 'web', 'node'].includes(top);
  const isUnlisted = needsRow && steps.length > 2 && second !== 'testdata' && !listed?.includes('/');
  return isUnlisted ? `${top}/${second}` : (listed ?? top);
}

export const table = { folders, packages, folderOf };
