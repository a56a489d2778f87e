// English: a run over time.
import type { ChartTexts } from '../charts';

export const charts: ChartTexts = {
  lead: 'Click an instant to go there.',
  counting: 'The run is counted from its beginning …',
  requests: 'Requests a second',
  errors: 'Errors a second',
  behind: 'Seconds that a replica is behind',
  most: (value) => `at most ${value >= 10 ? Math.round(value) : Math.round(value * 10) / 10}`,
};
