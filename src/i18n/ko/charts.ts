// Korean: a run over time.
import type { ChartTexts } from '../charts';

export const charts: ChartTexts = {
  lead: '원하는 시점을 누르면 그 시점으로 이동합니다.',
  counting: '처음부터 집계하는 중…',
  requests: '초당 요청 수',
  errors: '초당 오류 수',
  behind: '복제 지연(초)',
  most: (value) => `최대 ${value >= 10 ? Math.round(value) : Math.round(value * 10) / 10}`,
};
