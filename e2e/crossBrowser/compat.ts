// Finds the features in a script or a style sheet that one of the oldest supported browsers lacks. Source: MDN's compatibility data.
// Boundary: goes by names, so it misses a new method that is named like an old one. The bundler takes care of script syntax.
import { createRequire } from 'node:module';
import type { BrowserName, CompatData, Identifier } from '@mdn/browser-compat-data';
import { minimumVersions } from '../../src/figures/page/player/browserSupport.ts';

const { api, css, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;

type Feature = readonly [name: string, data: Identifier];

const versions = Object.entries({ ...minimumVersions, safari_ios: minimumVersions.safari });
const numberOf = (version: unknown): number => Number.parseFloat(String(version).replace('≤', ''));

/** `allowsPrefix` says whether the feature is also used with a vendor prefix. */
function isTooNew(feature: Identifier | undefined, allowsPrefix = (_: string) => false): boolean {
  const support = feature?.['__compat']?.support;
  if (!support) return false;
  return !versions.every(([browser, version]) =>
    [support[browser as BrowserName] ?? []]
      .flat()
      .filter(
        ({ flags, alternative_name, prefix }) =>
          !flags && !alternative_name && (!prefix || allowsPrefix(prefix)),
      )
      .some(
        (range) => numberOf(range.version_added) <= version && !(numberOf(range.version_removed) <= version),
      ),
  );
}

const childrenOf = (parent: Identifier = {}): Feature[] =>
  Object.entries(parent).filter(([name]) => name !== '__compat') as Feature[];
const descendantsOf = (parent?: Identifier): Feature[] =>
  childrenOf(parent).flatMap((child) => [child, ...descendantsOf(child[1])]);

/** The names that stand for nothing but features that are too new. */
function tooNewNames(features: readonly Feature[]): Set<string> {
  const names = new Set(features.map(([name]) => name));
  for (const [name, data] of features) if (!isTooNew(data)) names.delete(name);
  return names;
}

const matches = (text: string, pattern: RegExp): string[] => [
  ...new Set([...text.matchAll(pattern)].map(([all, group]) => group ?? all)),
];

const globals = new Map([api, javascript['builtins']].flatMap(childrenOf));
const newGlobals = tooNewNames([...globals, ...childrenOf(api['Window'])]);
const newMembers = tooNewNames([...globals.values()].filter((data) => !isTooNew(data)).flatMap(childrenOf));

export function tooNewInScript(script: string): string[] {
  const ownNames = new Set(matches(script, /[{},;]\s*(\w+)(?::|\([^()]*\)\s*\{)/g));
  const statics = matches(script, /\b[A-Z]\w+\.\w+/g).filter((path) => {
    const [owner = '', member = ''] = path.split('.');
    const members = globals.get(owner);
    return isTooNew(members?.[`${member}_static`] ?? members?.[member]);
  });
  return [
    ...statics,
    ...matches(script, /(?<![.\w])(\w{4,})\(/g).filter((name) => newGlobals.has(name) && !ownNames.has(name)),
    ...matches(script, /[\w$)\]?]\.(\w+)/g).filter((name) => newMembers.has(name) && !ownNames.has(name)),
    // Styles and selectors in strings, which no bundler translates.
    ...tooNewFunctions(script).filter((name) => name.includes('-')),
    ...tooNewSelectors(script).filter((name) => /-|:has/.test(name)),
  ];
}

const newTypes = tooNewNames(descendantsOf(css['types']));

const tooNewFunctions = (text: string): string[] =>
  matches(text, /(?<![\w:-])(?:[\w-]+:)?([a-z-]+)\(/g)
    .filter((name) => newTypes.has(name))
    .map((name) => `${name}()`);

const tooNewSelectors = (text: string): string[] =>
  matches(text, /:[a-z][\w-]*/g).filter((name) => isTooNew(css['selectors']?.[name.slice(1)]));

export function tooNewInStyles(styles: string): string[] {
  const text = styles.replaceAll(/\/\*.*?\*\//gs, '');
  const preludes = matches(text, /(?<=^|[{};])[^{};]+(?=\{)/g).join('\n');
  const declarations = [...text.matchAll(/(?<=[{;])\s*([\w-]+):([^{};]+)(?=[;}])/g)];
  const atRules = css['at-rules'];
  return [
    ...tooNewSelectors(preludes),
    ...tooNewFunctions(text),
    ...(/(?:^|[{}])[^@{}]+\{[^{}]*\{/.test(text) && isTooNew(css['selectors']?.['nesting'])
      ? ['nesting']
      : []),
    ...matches(preludes, /@[\w-]+/g).filter((name) => isTooNew(atRules?.[name.slice(1)])),
    ...matches(preludes, /\(([\w-]+)[:)]/g).filter((name) => isTooNew(atRules?.['media']?.[name])),
    ...matches(text, /\d([a-z]+)\b/g).filter((unit) => isTooNew(css['types']?.['length']?.[unit])),
    ...declarations.flatMap(([, name = '', value = '']) => {
      const property = css['properties']?.[name];
      if (isTooNew(property, (prefix) => text.includes(prefix + name))) return name;
      return matches(value, /[a-z-]+/g)
        .filter((keyword) => isTooNew(property?.[keyword]))
        .map((keyword) => `${name}: ${keyword}`);
    }),
  ];
}
