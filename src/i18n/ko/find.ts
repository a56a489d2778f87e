// The list above the key field, in Korean.
import type { FindTexts } from '../texts/panels/find.ts';

export const find: FindTexts = {
  list: 'Enter로 실행할 항목과 검색 결과',
  send: (line) => `명령 보내기: ${line}`,
  readKey: (key) => `키 읽기: ${key}`,
  sendAlone: (server) => `${server}에만 보내기`,
  noRedirects: '리다이렉트를 따르지 않음',
  kinds: { tool: '도구', topic: '주제', scenario: '시나리오', lesson: '레슨', term: '용어' },
};
