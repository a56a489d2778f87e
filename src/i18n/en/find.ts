// The list above the key field, in English.
import type { FindTexts } from '../texts/panels/find.ts';

export const find: FindTexts = {
  list: 'What Enter does, and other finds',
  send: (line) => `Send ${line}`,
  readKey: (key) => `Read the key ${key}`,
  sendAlone: (server) => `Send to ${server} alone`,
  noRedirects: 'follows no redirect',
  kinds: { tool: 'tool', topic: 'topic', scenario: 'scenario', lesson: 'lesson', term: 'glossary' },
};
