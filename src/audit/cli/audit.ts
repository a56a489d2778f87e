// `hashslot audit`: the verdict on a reported deployment, what each loss would do, the findings and the fix. It only reads.
// Boundary: puts the other audit files together. The verdict and its sentences are those of the page.
import { resolve } from 'node:path';
import { auditOf } from '../verdict/index.ts';
import { planFix } from '../fix/index.ts';
import { fixScript } from '../fix/script/script.ts';
import { addWatchedNodesToStory } from '../logs/index.ts';
import type { LogStory } from '../logs/index.ts';
import type { Topology } from '../read/index.ts';
import { logsIn } from './logFiles.ts';
import { parseCount, UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';
import { mustBeWritable, printable, save, warn, warnIgnored } from '../../node/cli/output.ts';
import { answersIn } from './reported/answers.ts';
import { NoModelError, readInputs, reportedIn } from './reported/read.ts';
import type { ReportedDeployment } from './reported/read.ts';
import { howToApply } from './apply.ts';
import { gateOf, thresholdIn } from './gate.ts';
import { besideLogs, logsOf, printLogs } from './logs.ts';
import { reportOf, withAdviceOnce } from './report.ts';
import type { Report } from './report.ts';
import { printReport } from './text.ts';
import { measure, usualRuns } from './trials.ts';
import { reportOfLogs, reportWithoutModel } from './unmodelled.ts';

/** The options that need a model of the deployment. */
const modelOptions = ['strict', 'runs', 'script', 'assume', 'zones'];
const NEEDS_STATE = "it needs the servers' state, such as the output of CLUSTER NODES or INFO";

export async function audit(args: Arguments): Promise<number> {
  const { files, flags, values } = args;
  if (files.length === 0) throw new UsageError('a FILE or an address is missing; see hashslot audit --help');
  const threshold = thresholdIn(args);
  const runs = values.get('runs');
  const script = values.get('script');
  const count = runs === undefined ? null : parseCount('runs', runs, { min: 0, max: 10_000 });
  if (script !== undefined) {
    if (files.some((file) => resolve(file) === resolve(script)))
      throw new UsageError(`--script would overwrite ${script}, which is to be read`);
    mustBeWritable(script);
  }
  const answers = answersIn(args);
  const { inputs, refused } = await readInputs(files, args);
  const { story, state } = logsIn(inputs);
  const output = { story, isJson: flags.has('json') };
  if (story && state.length === 0) return auditLogs(story, args, output);
  let reported: ReportedDeployment;
  try {
    reported = { ...reportedIn(state, answers), refused };
  } catch (error) {
    if (!(error instanceof NoModelError)) throw error;
    return auditWithoutModel(error, args, besideOutput(output, error.topology));
  }
  const { model } = reported;
  const audited = auditOf(model);
  const results = await measure(audited, count ?? usualRuns(model));
  if (count && results.every(({ summary }) => !summary))
    warnIgnored(args, ['runs'], 'there is no failover to measure');
  const fix = planFix(model);
  const gate = besideLogs(gateOf(reported, audited, results, threshold), story);
  const told = besideOutput(output, model.topology);
  const report = reportOf({ reported, audit: audited, results, fix, gate, story: told.story });
  const howTo = script === undefined ? undefined : howToApply(script, fix, args);
  const code = print(report, printReport(withAdviceOnce(report, audited), howTo), told);
  if (script !== undefined) save(script, fixScript(model, fix, report.fix.missing));
  return code;
}

interface Output {
  readonly story: LogStory | null;
  readonly isJson: boolean;
}

const besideOutput = ({ story, isJson }: Output, topology: Topology): Output => ({
  story: story && addWatchedNodesToStory(story, topology),
  isJson,
});

/**
 * Prints the report as text or JSON, and returns the exit code. `text` is what a person reads about the
 * present state.
 */
function print(report: Report, text: string, { story, isJson }: Output): number {
  const told = story ? `${text === '' ? '' : '\nLogs\n\n'}${printLogs(story)}` : '';
  const logs = report.logs ?? (story && logsOf(story));
  process.stdout.write(isJson ? `${JSON.stringify({ ...report, logs })}\n` : printable(text + told));
  warn([
    ...report.failures.map((failure) => `failed: ${failure}`),
    ...report.notJudged.map((gap) => `not judged: ${gap}`),
  ]);
  return report.exitCode;
}

function auditLogs(story: LogStory, args: Arguments, output: Output, gap?: string): number {
  warnIgnored(args, ['fail-on', ...modelOptions], NEEDS_STATE);
  return print(reportOfLogs(story, gap), '', output);
}

function auditWithoutModel(error: NoModelError, args: Arguments, output: Output): number {
  const report = reportWithoutModel(error, thresholdIn(args));
  if (!report && output.story) return auditLogs(output.story, args, output, error.message);
  if (!report) throw error;
  warnIgnored(args, modelOptions, NEEDS_STATE);
  return print(report, `${report.verdict.title}.\n${report.verdict.text}\n`, output);
}
