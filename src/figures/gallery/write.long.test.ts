// The gallery's pages lead to their stills, and to the editor.
import { expect, test } from 'vitest';
import { exampleNames, readExample } from './examples.ts';
import { writeGallery } from './write.ts';

const files = writeGallery({ address: null, icon: '' });
const SITE = 'https://site.invalid/sub/';

test.for([
  ['en', 'editor/gallery/', ''],
  ['ko', 'editor/gallery/ko/', '&lang=ko'],
] as const)('the page in %s shows each figure', ([language, folder, more]) => {
  const addresses = (pattern: RegExp): string[] =>
    (files.get(`${folder}index.html`)?.match(pattern) ?? []).map((address) =>
      new URL(address.replaceAll('&amp;', '&'), SITE + folder).href.replace(SITE, ''),
    );
  expect(addresses(/(?<=<h2><a href=")[^"]+/g)).toEqual(
    exampleNames.map((name) => `editor/?example=${name}${more}`),
  );
  const stills = exampleNames.map((name) => `editor/gallery/${language}/${name}.svg`);
  expect(addresses(/(?<=<img src=")[^"]+/g)).toEqual(stills);
  expect(addresses(/(?<="stylesheet" href=")[^"]+/g).map((path) => files.has(path))).toContain(true);
  for (const [index, name] of exampleNames.entries()) {
    const headline = readExample(name, language)
      .transcript.match(/(?<=^mark \S+ ").*(?=")/gm)
      ?.at(-1);
    expect(files.get(stills[index] ?? '')).toContain(`>${headline}</title>`);
    expect(files.get(stills[index] ?? '')).toContain('prefers-color-scheme');
  }
});
