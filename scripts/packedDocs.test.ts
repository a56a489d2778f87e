// What becomes of each kind of link in the package. e2e/docs/packed.long.test.ts checks the real pages.
import { expect, test } from 'vitest';
import { packedPage } from './packedDocs.ts';

const manifest = { files: ['docs', '/CHANGELOG.md'] };

test.each([
  ['docs/a.md', '[page](../index.html)', 'page (run `npx hashslot open`)'],
  [
    'docs/a.md',
    '| [**Lost** writes](../index.html?lesson=lost) | [b](b.md) |',
    '| **Lost** writes (run `npx hashslot open`, and add `?lesson=lost` to its address) | [b](b.md) |',
  ],
  [
    'docs/ko/a.md',
    '[갤러리](../../src/figures/gallery/ko/README.md)에서',
    '갤러리(`npx hashslot open` 실행 후 주소 뒤에 `editor/gallery/ko/` 입력)에서',
  ],
  ['README.md', '[Contributing](CONTRIBUTING.md)', 'Contributing (`CONTRIBUTING.md` in the repository)'],
])('in %s, %s becomes text, once', (page, markdown, packed) => {
  expect(packedPage(page, markdown, manifest)).toBe(packed);
  expect(packedPage(page, packed, manifest)).toBe(packed);
});

test('a file outside the package is linked in the repository, if that is known', () => {
  const repository = { url: 'git+https://github.com/OWNER/NAME.git' };
  expect(packedPage('docs/a.md', '[tests](../CONTRIBUTING.md#tests)', { ...manifest, repository })).toBe(
    '[tests](https://github.com/OWNER/NAME/blob/HEAD/CONTRIBUTING.md#tests)',
  );
});

test.each([
  '[b](b.md#keys) [c](#c) ![d](pictures/d.svg) [e](https://your.site/)',
  '[changes](../CHANGELOG.md) [MIT](../LICENSE)',
  '`[tour](../index.html?tour)`\n\n```markdown\n[tour](../index.html?tour)\n```',
])('%j stays', (markdown) => {
  expect(packedPage('docs/a.md', markdown, manifest)).toBe(markdown);
});
