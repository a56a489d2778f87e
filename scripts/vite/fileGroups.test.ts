import { expect, test } from 'vitest';
import { groupChunks, groupTranslations } from './fileGroups.ts';
import type { Chunk } from './fileGroups.ts';

const chunk = (fileName: string, fields: Partial<Chunk> = {}): Chunk => ({
  fileName,
  isEntry: false,
  facadeModuleId: null,
  moduleIds: [],
  imports: [],
  dynamicImports: [],
  ...fields,
});

const site = (dialogImports: string[] = []): readonly Chunk[] => [
  chunk('page', {
    isEntry: true,
    imports: ['tables'],
    dynamicImports: ['dialog', 'engine', 'korean', 'lessons'],
  }),
  chunk('dialog', { imports: ['particles', ...dialogImports], dynamicImports: ['audit'] }),
  chunk('engine', {
    moduleIds: ['/x/src/worker/page/mainThreadEngine.ts'],
    imports: ['tables', 'bytes'],
    dynamicImports: ['lua'],
  }),
  chunk('korean', { facadeModuleId: '/x/src/i18n/ko/index.ts', imports: ['particles', 'bytes'] }),
  chunk('lessons', { facadeModuleId: '/x/src/lessons/ko/index.ts' }),
  chunk('audit', { facadeModuleId: '/x/src/audit/texts/ko/index.ts' }),
  ...['tables', 'particles', 'lua', 'bytes'].map((name) => chunk(name)),
];

test('a group has the chunks that only its entry modules lead to', () => {
  expect(groupChunks(site(), new Set())).toEqual({
    engine: ['mainThreadEngine'],
    lua: ['mainThreadEngine'],
    korean: ['ko'],
    lessons: ['ko'],
    audit: ['ko'],
    bytes: ['mainThreadEngine', 'ko'],
  });
});

test('what a common chunk imports statically, or the worker has too, is common', () => {
  expect(groupChunks(site(['korean']), new Set(['lua']))).toEqual({
    engine: ['mainThreadEngine'],
    lessons: ['ko'],
    audit: ['ko'],
  });
});

test('a written file belongs to a language only if it has a translation', () => {
  const english = ['learn/lost/1.svg', 'editor/gallery/en/ask.svg', 'site/search-en.json'];
  const korean = ['learn/ko/lost/1.svg', 'editor/gallery/ko/ask.svg', 'site/search-ko.json'];
  expect(groupTranslations([...english, ...korean, 'learn/learn.css', 'learn/topics/slots.svg'])).toEqual(
    Object.fromEntries([...english.map((path) => [path, ['en']]), ...korean.map((path) => [path, ['ko']])]),
  );
});
