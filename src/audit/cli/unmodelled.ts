// The audit of a text that shows a failure, but not which servers there are: CLUSTER INFO alone, or a file with which no server starts, or logs.
// Boundary: the same fields as every report, with empty lists.
import { logTexts, formatOutcomeText, formatOutcomeTitle } from '../logs/index.ts';
import type { LogStory } from '../logs/index.ts';
import { minMastersWithoutReplica, isClusterFailing } from '../read/index.ts';
import { yours } from '../texts/en/panel.ts';
import type { NoModelError } from './reported/read.ts';
import { releaseLabel } from '../../node/cli/study/plan.ts';
import type { Threshold } from './gate.ts';
import type { Report } from './report.ts';

function typeOf({ refusal }: NoModelError, { level }: Threshold): Report['verdict']['type'] | null {
  if (refusal.why === 'noStart') return 'unexplained';
  if (refusal.why !== 'incomplete' || !refusal.counts) return null;
  if (isClusterFailing(refusal.counts)) return 'reportedDown';
  return level !== 'now' && minMastersWithoutReplica(refusal.counts) > 0 ? 'fatal' : null;
}

/** Returns the report for a text that gives no model. Null if it shows no failure that counts. */
export function reportWithoutModel(error: NoModelError, threshold: Threshold): Report | null {
  const type = typeOf(error, threshold);
  if (type === null) return null;
  const { deployment, managed } = error.topology;
  const [title = '', ...rest] = yours.noModel(error.refusal, error.place).split('. ');
  return { ...bare({ type, title, text: rest.join('. '), guess: false }, deployment), managed };
}

/**
 * Returns the report for logs alone, which never show that all is well now. `gap` says why the other texts
 * did not help.
 */
export function reportOfLogs({ outcomes: [first], deployment, isOpen }: LogStory, gap?: string): Report {
  const title = formatOutcomeTitle(first, logTexts.en);
  const text = formatOutcomeText(first, logTexts.en);
  const report = bare({ type: 'unexplained', title, text, guess: false }, deployment);
  if (isOpen) return { ...report, notJudged: gap === undefined ? [] : [gap] };
  return { ...report, exitCode: 3, failures: [], notJudged: [gap ?? logTexts.en.page.onlyLogs] };
}

function bare(verdict: Report['verdict'], deployment: Report['deployment']): Report {
  return {
    format: 'hashslot audit',
    version: 1,
    by: releaseLabel,
    rules: '',
    deployment,
    managed: null,
    exitCode: 1,
    failures: [verdict.title],
    notJudged: [],
    verdict,
    placed: { hosts: false, zones: false },
    servers: [],
    losses: [],
    findings: [],
    fix: { outcome: 'down', text: '', commands: [], stillFatal: [], missing: [] },
    assumptions: [],
    ignored: [],
    unread: [],
    refused: [],
    logs: null,
  };
}
