// The audit of a text that shows a failure, but not which servers there are: CLUSTER INFO alone, or a file with which no server starts.
// Boundary: the same fields as every report, with empty lists.
import { bareMasters, failsNow } from '../../../audit/read';
import { yours } from '../../../audit/texts/en/yours';
import type { NoModelError } from '../reported/read';
import { maker } from '../study/plan';
import type { Threshold } from './gate';
import type { Report } from './report';

function typeOf({ refusal }: NoModelError, { level }: Threshold): Report['verdict']['type'] | null {
  if (refusal.why === 'noStart') return 'unexplained';
  if (refusal.why !== 'incomplete' || !refusal.counts) return null;
  if (failsNow(refusal.counts)) return 'reportedDown';
  return level !== 'now' && bareMasters(refusal.counts) > 0 ? 'fatal' : null;
}

/** Null if the text shows no failure that counts. */
export function reportWithoutModel(error: NoModelError, threshold: Threshold): Report | null {
  const type = typeOf(error, threshold);
  if (type === null) return null;
  const { deployment, managed } = error.topology;
  const [title = '', ...rest] = yours.noModel(error.refusal, error.place).split('. ');
  return {
    format: 'hashslot audit',
    version: 1,
    by: maker,
    rules: '',
    deployment,
    managed,
    exitCode: 1,
    failures: [title],
    notJudged: [],
    verdict: { type, title, text: rest.join('. '), guess: false },
    placed: { hosts: false, zones: false },
    servers: [],
    losses: [],
    findings: [],
    fix: { outcome: 'down', text: '', commands: [], stillFatal: [], missing: [] },
    assumptions: [],
    ignored: [],
    unread: [],
    refused: [],
  };
}
