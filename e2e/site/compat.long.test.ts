// The built site uses nothing that Safari 16.4, Firefox 115 or Chrome 111 lacks. These tests read dist/.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scripts/install.mjs';
import { tooNewInScript, tooNewInStyles } from '../crossBrowser/compat.ts';

/** Findings that do no harm, by the reason. */
const harmless: Readonly<Record<string, readonly string[]>> = {
  'names that d3, React and Hashslot give to something else': [
    'alpha',
    'animation',
    'displayName',
    'escape',
    'ink',
  ],
  'names that CodeMirror gives to something else': ['chunks', 'closedBy', 'intersection', 'scrollParent'],
  'CodeMirror uses them only where they exist': [
    'Intl.Segmenter',
    'Segmenter',
    'requestIdleCallback',
    'cancelIdleCallback',
    'editContext',
    'getComposedRanges',
    'scheduling',
  ],
  'without it, Copy picture says to save a PNG': ['ClipboardItem'],
  'fflate uses it only where it exists': ['Error.captureStackTrace', 'captureStackTrace'],
  'a prop that React looks for': ['popover'],
  'React uses it with instanceof, and only its constructor is new': ['HTMLIFrameElement'],
  'old, but listed under a new interface': ['cssFloat'],
  'only for the view transitions of React, which are not used': [
    'startViewTransition',
    ':view-transition',
    ':view-transition-group',
  ],
  'an iPhone has no mouse': [
    'cursor: pointer',
    'cursor: default',
    'cursor: col-resize',
    'cursor: crosshair',
    'cursor: grab',
    'resize',
  ],
  'it turns off scroll anchoring, which a browser without it does not do': ['overflow-anchor'],
  'without it, the list of views is as wide as its longest name': ['field-sizing'],
  'without them, lines and printed pages break elsewhere': ['text-wrap', '@page', 'break-after: avoid'],
};

function built(ending: string): string[] {
  const names = readdirSync(join(root, 'dist'), { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => name.endsWith(ending) && !name.startsWith('package'));
  expect(files).not.toEqual([]);
  return files.map((name) => readFileSync(join(root, 'dist', name), 'utf8'));
}

const unexplained = (found: readonly string[]) =>
  [...new Set(found)].filter((name) => !Object.values(harmless).flat().includes(name));

test('the scripts use no API that a supported browser lacks', () => {
  // Share reads the colours of colors.css as text, and writes plain values into its pictures.
  const found = tooNewInScript(built('.js').join('\n')).filter((name) => name !== 'light-dark()');
  expect(unexplained(found)).toEqual([]);
});

/** Returns the pages' style sheets, and those that lazy panels carry in their scripts. */
const builtStyles = (): string[] => [
  ...built('.css'),
  ...built('.js').flatMap((script) => script.match(/(?<=`)\.[a-z][^`$]*\}(?=\n?`)/g) ?? []),
];

test('pages, pictures and reports use no CSS that a supported browser lacks', () => {
  const ofPictures = built('.svg').map((svg) => /<style>(.*)<\/style>/s.exec(svg)?.[1] ?? '');
  const ofReports = readFileSync(join(root, 'src/export/report/report.css'), 'utf8');
  expect(unexplained([...builtStyles(), ...ofPictures, ofReports].flatMap(tooNewInStyles))).toEqual([]);
});

test("the build has every panel's style sheet", () => {
  const styles = builtStyles().join('');
  const folder = join(root, 'src/web/panels');
  const classes = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.css'))
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').match(/^\.[a-z-]+/gm) ?? []);
  expect(classes).toContain('.result-card');
  expect(classes.filter((name) => !styles.includes(name))).toEqual([]);
});

test('the script that tells an older browser so is ES5, which every browser reads', () => {
  const page = readFileSync(join(root, 'dist/embed.html'), 'utf8');
  const [, script] = /<script\b[^>]*>(.*?)<\/script>/s.exec(page) ?? [];
  expect(script).toContain('adoptedStyleSheets');
  expect(script).not.toMatch(/=>|`|\?[.?]|\.\.\.|\b(?:const|let|class)\b/);
});

test('the check finds each kind of feature', () => {
  const script =
    'Object.groupBy(a.toSorted());requestIdleCallback(f);b.showPopover();b.matches(":popover-open")';
  expect(tooNewInScript(script)).toEqual([
    'Object.groupBy',
    'requestIdleCallback',
    'groupBy',
    'showPopover',
    ':popover-open',
  ]);
  expect(tooNewInStyles('a:has(b):hover{color:light-dark(red,blue);b{top:1lh}}')).toEqual([
    ':has',
    'light-dark()',
    'nesting',
    'lh',
  ]);
  expect(tooNewInStyles('@starting-style{a{field-sizing:content;grid-template-rows:subgrid}}')).toEqual([
    '@starting-style',
    'field-sizing',
    'grid-template-rows: subgrid',
  ]);
});
