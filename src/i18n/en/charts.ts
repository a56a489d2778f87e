// English: a run over time.
import type { ChartTexts } from '../charts';

export const charts: ChartTexts = {
  lead: 'Click an instant to go there.',
  counting: 'The run is counted from its beginning …',
  early: 'Nothing to draw yet. Let the run play.',
  uncounted: 'Commands of redis-cli are not counted.',
  requests: 'Requests a second',
  errors: 'Errors a second',
  behind: 'Seconds that a replica is behind',
  most: (value) => `at most ${value}`,
  about: (seconds) => `up to about ${seconds >= 10 ? Math.round(seconds) : Number(seconds.toPrecision(2))}`,
};
