// The checks of src/tidy.long.test.ts. They read the sources with the bundler's own parser and return what is wrong, a line a finding.
// Boundary: no table; the test says who may import whom.
import { posix } from 'node:path';
import { parseSync } from 'vite';

export interface Source {
  /** From the root, with forward slashes. */
  path: string;
  text: string;
}

interface Import {
  specifier: string;
  typeOnly: boolean;
  isLazy?: boolean;
}

export interface Table {
  /** Folder -> the folders that it may import, besides itself. From a `type:` folder it may import types only. */
  folders: Readonly<Record<string, readonly string[]>>;
  /** Package -> the folders that may import it; `node:` stands for all of Node. */
  packages: Readonly<Record<string, readonly string[]>>;
  folderOf: (path: string) => string;
}

export const longestFile = 400;
const forbiddenFolder = /(?:^|\/)(utils?|helpers?|common|core|types|services?|lib|misc|shared)\//;
const impureNames = new Set(
  [
    'Date performance setTimeout setInterval queueMicrotask requestAnimationFrame document window fetch',
    'globalThis structuredClone TextEncoder TextDecoder',
  ].flatMap((names) => names.split(' ')),
);
const impureMath = new Set(
  'random sin cos tan asin acos atan atan2 log log2 log10 log1p exp expm1 pow cbrt hypot'.split(' '),
);

export const isTest = (path: string) => /\.test\.tsx?$/.test(path);

// ── Reading sources ────────────────────────────────────────────────────────────────────────────────────────────

interface Node {
  type: string;
  [key: string]: unknown;
}

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as Node).type === 'string';

/** Each file is parsed once for all checks. Its tree is built only for checks that need it. */
const parsed = new WeakMap<Source, ReturnType<typeof parseSync>>();

function parse(source: Source): ReturnType<typeof parseSync> {
  const known = parsed.get(source);
  if (known) return known;
  const result = parseSync(source.path, source.text);
  if (result.errors.length > 0)
    throw new Error(`${source.path}: ${result.errors[0]?.message ?? 'does not parse'}`);
  parsed.set(source, result);
  return result;
}

const bodyOf = (source: Source): Node[] => parse(source).program.body as unknown as Node[];

function importsOf(source: Source): Import[] {
  const { module } = parse(source);
  const found: Import[] = module.staticImports.map(({ moduleRequest, entries }) => ({
    specifier: moduleRequest.value,
    typeOnly: entries.length > 0 && entries.every((entry) => entry.isType),
  }));
  for (const { entries } of module.staticExports) {
    for (const { moduleRequest, isType } of entries) {
      if (moduleRequest) found.push({ specifier: moduleRequest.value, typeOnly: isType });
    }
  }
  const lazily = [
    ...source.text.matchAll(
      /\bimport\(\s*['"]([^'"]+)['"]|\bnew URL\(\s*['"](\.[^'"]+)['"]\s*,\s*import\.meta/g,
    ),
  ];
  for (const [, imported, address] of lazily)
    found.push({ specifier: imported ?? address ?? '', typeOnly: false, isLazy: true });
  return found;
}

/** The source file of a relative import; null for packages and for other files. */
function resolveImport(from: string, specifier: string, paths: ReadonlySet<string>): string | null {
  if (!specifier.startsWith('.')) return null;
  const path = posix.join(posix.dirname(from), specifier.replace(/(?:\.js)?(?:\?.*)?$/, ''));
  return (
    ['', '.ts', '.tsx', '/index.ts', '/index.tsx'].map((end) => path + end).find((file) => paths.has(file)) ??
    null
  );
}

/** Every node of the tree but names of properties, so that each identifier is a reference. */
function* nodesOf(value: unknown): Generator<Node> {
  if (Array.isArray(value)) {
    for (const item of value) yield* nodesOf(item);
  } else if (isNode(value)) {
    yield value;
    for (const [key, child] of Object.entries(value)) {
      const named = (key === 'property' || key === 'key') && value.computed !== true;
      if (!named) yield* nodesOf(child);
    }
  }
}

// ── Checks: each returns what is wrong, a line a finding ───────────────────────────────────────────────────────

export function forbiddenImports(sources: Source[], { folders, packages, folderOf }: Table): string[] {
  const paths = new Set(sources.map(({ path }) => path));
  const found = sources
    .filter(({ path }) => !isTest(path) && !path.includes('/testdata/'))
    .flatMap((source) => {
      const folder = folderOf(source.path);
      const allowed = folders[folder];
      if (!allowed) return [`${source.path}: the folder ${folder} is not in the table`];
      return importsOf(source).flatMap(({ specifier, typeOnly }) => {
        const target = resolveImport(source.path, specifier, paths);
        if (target === null) {
          if (specifier.startsWith('.') && !specifier.includes('/scripts/'))
            return /\.(css|jsonl?|md|svg|txt)(\?.*)?$/.test(specifier)
              ? []
              : [`${source.path}: ${specifier} is not there`];
          const name = /^node:/.exec(specifier)?.[0] ?? specifier.split('/')[0] ?? '';
          return packages[name]?.includes(folder)
            ? []
            : [`${source.path}: ${folder} may not import the package ${specifier}`];
        }
        const to = folderOf(target);
        if (to === folder || allowed.includes(to) || (typeOnly && allowed.includes(`type:${to}`))) return [];
        return [`${source.path}: ${folder} may not import ${typeOnly ? 'types of ' : ''}${to} (${target})`];
      });
    });
  return [...new Set(found)];
}

/**
 * Returns the imports of optional code by the files under `folder` that are not optional themselves. Types may
 * be imported.
 */
export function importsOfOptionalCode(
  sources: Source[],
  folder: string,
  isOptional: (path: string) => boolean,
): string[] {
  const paths = new Set(sources.map(({ path }) => path));
  return sources
    .filter(({ path }) => path.startsWith(folder) && !isOptional(path))
    .filter(({ path }) => !isTest(path) && !path.includes('/testdata/'))
    .flatMap((source) =>
      importsOf(source)
        .flatMap(({ specifier, typeOnly }) =>
          typeOnly ? [] : (resolveImport(source.path, specifier, paths) ?? []),
        )
        .filter(isOptional)
        .map((target) => `${source.path} imports ${target}`),
    );
}

/** Returns the files that load together with `entry`: those that it imports without `import()`, and theirs. */
export function loadedWith(entry: string, sources: Source[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const paths = new Set(byPath.keys());
  const found = new Set([entry]);
  for (const path of found) {
    const source = byPath.get(path);
    for (const { specifier, typeOnly, isLazy } of source ? importsOf(source) : []) {
      const target = typeOnly || isLazy ? null : resolveImport(path, specifier, paths);
      if (target) found.add(target);
    }
  }
  return [...found].slice(1);
}

export function cycles(sources: Source[]): string[] {
  const paths = new Set(sources.map(({ path }) => path));
  const edges = new Map(
    sources.map((source) => [
      source.path,
      importsOf(source).flatMap(({ specifier }) => resolveImport(source.path, specifier, paths) ?? []),
    ]),
  );
  return cyclesIn(edges);
}

function cyclesIn(edges: ReadonlyMap<string, readonly string[]>): string[] {
  const done = new Set<string>();
  const found: string[] = [];
  const visit = (path: string, trail: string[]) => {
    if (trail.includes(path)) found.push([...trail.slice(trail.indexOf(path)), path].join(' -> '));
    if (trail.includes(path) || done.has(path)) return;
    for (const next of edges.get(path) ?? []) visit(next, [...trail, path]);
    done.add(path);
  };
  for (const path of edges.keys()) visit(path, []);
  return found;
}

/**
 * Returns the cycles among the folders under `parent`. Only the first `depth` levels count as folders of their
 * own. A folder and its subfolder can form a cycle too.
 */
export function folderCycles(sources: Source[], parent: string, depth = Infinity): string[] {
  const inside = sources.filter(
    ({ path }) => path.startsWith(parent) && !isTest(path) && !path.includes('/testdata/'),
  );
  const paths = new Set(inside.map(({ path }) => path));
  const nameOf = (path: string) =>
    posix.dirname(path.slice(parent.length)).split('/').slice(0, depth).join('/');
  const arrows = inside.flatMap((source) =>
    importsOf(source)
      .flatMap(({ specifier }) => resolveImport(source.path, specifier, paths) ?? [])
      .map((target) => [nameOf(source.path), nameOf(target)] as const),
  );
  const targetsOf = (folder: string) =>
    arrows.flatMap(([from, to]) => (from === folder && to !== from ? to : []));
  const folders = new Set(arrows.map(([from]) => from));
  return cyclesIn(new Map([...folders].map((folder) => [folder, [...new Set(targetsOf(folder))]])));
}

export function impurities(source: Source): string[] {
  const found: string[] = [];
  for (const node of nodesOf(bodyOf(source))) {
    if (node.type === 'Identifier' && impureNames.has(String(node.name))) found.push(String(node.name));
    if (node.async === true || node.type === 'AwaitExpression' || node.await === true) found.push('async');
    const { object, property } = node;
    const ofMath =
      node.type === 'MemberExpression' && isNode(object) && object.name === 'Math' && isNode(property);
    if (ofMath && impureMath.has(String(property.name))) found.push(`Math.${String(property.name)}`);
    if (ofMath && node.computed === true) found.push('Math[…]');
  }
  return found.map((name) => `${source.path}: ${name}`);
}

/** A value that cannot change: frozen, `as const`, declared readonly, or of a type that is readonly. */
function isFixed(init: unknown, annotation: string): boolean {
  if (/^(readonly\b|\{ readonly\b|Readonly|ArrayLike\b)/.test(annotation)) return true;
  if (!isNode(init)) return true;
  if (init.type === 'TSAsExpression' || init.type === 'TSSatisfiesExpression') {
    const type = init.typeAnnotation as Node;
    const isConst = type.type === 'TSTypeReference' && (type.typeName as Node).name === 'const';
    return isConst || isFixed(init.expression, annotation);
  }
  if (init.type === 'NewExpression')
    return !/^(Map|Set|WeakMap|WeakSet|Array|\w+Array)$/.test(String((init.callee as Node).name));
  if (init.type === 'ArrayExpression') return false;
  return (
    init.type !== 'ObjectExpression' || (annotation !== '' && !/^(Record|Partial|object|\{)/.test(annotation))
  );
}

export function mutableState(source: Source): string[] {
  const body = bodyOf(source);
  const found: string[] = [];
  for (const statement of body) {
    const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (!isNode(declared)) continue;
    if (declared.type === 'VariableDeclaration') {
      for (const { id, init } of declared.declarations as { id: Node; init: unknown }[]) {
        const type = id.typeAnnotation as { start: number; end: number } | null | undefined;
        const annotation = type ? source.text.slice(type.start, type.end).replace(/^:\s*/, '') : '';
        if (declared.kind !== 'const' || !isFixed(init, annotation))
          found.push(`${source.path}: ${String(id.name)}`);
      }
    }
    for (const node of nodesOf(declared)) {
      if (node.type === 'PropertyDefinition' && node.static === true && node.readonly !== true)
        found.push(`${source.path}: static`);
    }
  }
  return found;
}

export function misplaced(sources: Source[], { folderOf }: Pick<Table, 'folderOf'>): string[] {
  return sources.flatMap(({ path, text }) => {
    const lines = text.split('\n').length - 1;
    const speaks =
      /\bpostMessage\s*\(/.test(text) &&
      !isTest(path) &&
      path.startsWith('src/') &&
      !['worker', 'figures/page/embed', 'figures/page/player', 'web/offline', 'node/cli'].includes(
        folderOf(path),
      );
    return [
      ...(forbiddenFolder.test(path) ? [`${path}: the folder's name says nothing`] : []),
      ...(lines > longestFile ? [`${path}: ${lines} lines`] : []),
      ...(speaks ? [`${path}: postMessage`] : []),
    ];
  });
}

/** Paths that macOS and Windows cannot tell apart, or that one import would find there: the modules `Story` and `story`. */
export function caseCollisions(paths: readonly string[]): string[] {
  const spellings = new Map<string, Set<string>>();
  for (const path of paths) {
    const steps = path.replace(/\.(?:tsx?|m?js|json)$/, '').split('/');
    for (let length = 1; length <= steps.length; length++) {
      const name = steps.slice(0, length).join('/');
      spellings.set(name.toLowerCase(), new Set(spellings.get(name.toLowerCase())).add(name));
    }
  }
  return [...spellings.values()].filter(({ size }) => size > 1).map((names) => [...names].join(' and '));
}

export function deadFiles(sources: Source[], entries: string[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const paths = new Set(byPath.keys());
  const live = new Set(entries);
  for (const path of live) {
    const source = byPath.get(path);
    if (!source) continue;
    for (const { specifier } of importsOf(source)) {
      const target = resolveImport(path, specifier, paths);
      if (target) live.add(target);
    }
  }
  return [...paths].filter((path) => !live.has(path) && !path.endsWith('.d.ts')); // the compiler reads those
}

const commentsOf = (source: Source): string[] =>
  source.path.endsWith('.css')
    ? (source.text.match(/\/\*[^]*?\*\//g) ?? [])
    : parse(source).comments.map(({ value }) => value);

/** Matches the name of a source file or a document of ours, with its folders. Redis's `.c` and `.conf` files do not match. */
const fileName = /(?<![\w*./-])[\w./-]*\w\.(?:tsx?|mjs|css|md|html)\b(?!\.\w)/g;

/** Returns the part of the project that a path is in, such as `src/web` or `e2e`. */
const areaOf = (path: string): string => /^(?:src\/)?[^/]+/.exec(path)?.[0] ?? '';

/**
 * Finds comments that name a file which is not among `paths`. A comment may leave out leading folders.
 * If several files then fit, one must be in the comment's own area or in the root, or a reader cannot tell which is meant.
 */
export function staleFileNames(sources: Source[], paths: readonly string[]): string[] {
  const rooted = paths.map((path) => `/${path}`);
  return sources.flatMap((source) => {
    const text = commentsOf(source)
      .join('\n')
      .replaceAll(/https?:\S+/g, '');
    return [...new Set(text.match(fileName))].flatMap((name) => {
      const fullName = name.startsWith('.') ? posix.join(posix.dirname(source.path), name) : name;
      const ending = posix.join('/', fullName);
      const found = rooted.filter((path) => path.endsWith(ending)).map((path) => path.slice(1));
      if (found.length === 0) return `${source.path}: ${name} does not exist`;
      const isClear =
        found.length === 1 ||
        found.some((path) => `/${path}` === ending || areaOf(path) === areaOf(source.path));
      return isClear ? [] : `${source.path}: ${name} needs its folder`;
    });
  });
}

const rule = /\b[A-Z]\d+\b/g;

/** The rules of engine/SPEC.md: lines that begin with a number. */
const rulesOf = (spec: string) =>
  [...spec.matchAll(/^[\s#>*-]*\[?([A-Z]\d+)\b/gm)].map(([, number = '']) => number);

/** The rules in brackets at the beginning of a test's name or of a transcript's comment. */
function quotedRules(texts: string[]): Set<string> {
  const names = /(?:['"`]|^#\s*)((?:\[[^\]\n]*\]\s*)+)/gm;
  return new Set(
    texts.flatMap((text) => [...text.matchAll(names)].flatMap(([brackets]) => brackets.match(rule) ?? [])),
  );
}

export function ruleGaps(spec: string, texts: string[]): string[] {
  const stated = new Set(rulesOf(spec));
  const quoted = quotedRules(texts);
  return [
    ...[...stated]
      .filter((number) => !quoted.has(number))
      .map((number) => `${number} is stated and no test quotes it`),
    ...[...quoted]
      .filter((number) => !stated.has(number))
      .map((number) => `${number} is quoted and stated nowhere`),
  ];
}
