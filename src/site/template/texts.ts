// The texts of the site's header, search and glossary. They are not in the catalogues, which each visit to the playground downloads.
import type { Language } from '../../runs/languages.ts';

const en = {
  product: 'Redis simulator',
  titles: {
    learn: 'How does Redis Cluster work? Interactive lessons',
    figures: 'Diagrams of Redis Cluster, replication and Sentinel',
    glossary: 'Redis glossary: Cluster, replication and Sentinel',
  },
  navigation: 'Site',
  sections: {
    learn: 'Learn',
    articles: 'Articles',
    figures: 'Figures',
    glossary: 'Glossary',
    manual: 'Manual',
  },
  playground: 'Playground',
  close: 'Close',
  search: 'Search',
  searchHint: 'Search the lessons, articles, figures, scenarios and the manual.',
  browse: 'Browse all topics',
  related: 'Related words',
  searchFailed: 'The search could not be loaded. Type again to retry.',
  results: (n: number): string => (n === 1 ? '1 result' : `${n || 'No'} results`),
  kinds: {
    lesson: 'Lesson',
    article: 'Article',
    figure: 'Figure',
    scenario: 'Scenario',
    glossary: 'Glossary',
    manual: 'Manual',
  },
  aboutGlossary:
    'The words of Redis Cluster, replication and Sentinel. Each links to a figure, a lesson or a scenario that shows it.',
};

export type SiteTexts = typeof en;

const ko: SiteTexts = {
  product: 'Redis 시뮬레이터',
  titles: {
    learn: 'Redis 클러스터는 어떻게 동작할까? 직접 해 보는 레슨',
    figures: 'Redis 클러스터, 복제, 센티널 그림 모음',
    glossary: 'Redis 용어집: 클러스터, 복제, 센티널',
  },
  navigation: '사이트',
  sections: { learn: '배우기', articles: '읽을거리', figures: '그림', glossary: '용어집', manual: '매뉴얼' },
  playground: '플레이그라운드',
  close: '닫기',
  search: '검색',
  searchHint: '레슨, 읽을거리, 그림, 시나리오, 매뉴얼을 검색합니다.',
  browse: '전체 주제 둘러보기',
  related: '관련 표현',
  searchFailed: '검색을 불러오지 못했습니다. 다시 입력하면 재시도합니다.',
  results: (n) => (n === 0 ? '검색 결과 없음' : `검색 결과 ${n}개`),
  kinds: {
    lesson: '레슨',
    article: '읽을거리',
    figure: '그림',
    scenario: '시나리오',
    glossary: '용어집',
    manual: '매뉴얼',
  },
  aboutGlossary:
    'Redis Cluster, 복제, 센티널에 나오는 용어입니다. 용어마다 직접 확인할 수 있는 그림이나 레슨, 시나리오를 연결했습니다.',
};

export const siteTexts: Readonly<Record<Language, SiteTexts>> = { en, ko };
