// The interface texts of the manual's pages. They are not in the catalogues, which each visit to the
// playground downloads.
import type { Language } from '../../runs/languages.ts';

const en = {
  manual: 'Manual',
  playground: 'Playground',
  articleSource: 'The Markdown of this article',
  skip: 'Skip to the text',
  menu: 'Menu',
  contents: 'Contents',
  onThisPage: 'On this page',
  neighbours: 'Previous and next page',
  before: 'Previous',
  next: 'Next',
  anchor: 'Link to this section',
  dark: 'Dark theme',
  copy: 'Copy',
  copied: 'Copied',
  selected: 'Selected for copying',
  close: 'Close',
  moved: 'This page has moved',
  newPlace: 'Go to its new place',
};

export type ManualTexts = typeof en;

const ko: ManualTexts = {
  manual: '매뉴얼',
  playground: '플레이그라운드',
  articleSource: '이 글의 Markdown 원문',
  skip: '본문으로 건너뛰기',
  menu: '메뉴',
  contents: '목차',
  onThisPage: '이 페이지의 내용',
  neighbours: '이전 페이지와 다음 페이지',
  before: '이전',
  next: '다음',
  anchor: '이 섹션의 링크',
  dark: '다크 테마',
  copy: '복사',
  copied: '복사됨',
  selected: '선택됨. 직접 복사하세요',
  close: '닫기',
  moved: '페이지가 이동했습니다',
  newPlace: '새 페이지로 가기',
};

export const manualTexts: Readonly<Record<Language, ManualTexts>> = { en, ko };
