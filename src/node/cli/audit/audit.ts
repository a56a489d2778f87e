// `hashslot audit`: the verdict on a reported deployment, what each loss would do, the findings and the fix. It only reads.
// Boundary: puts the other audit files together. The verdict and its sentences are those of the page.
import { resolve } from 'node:path';
import { auditOf } from '../../../audit/verdict';
import { planFix } from '../../../audit/fix';
import { fixScript } from '../../../audit/fix/script/script';
import { parseCount, UsageError } from '../options';
import type { Arguments } from '../options';
import { mustBeWritable, printable, save, warn } from '../output';
import { NoModelError, readReported } from '../reported/read';
import { howToApply } from './apply';
import { gateOf, thresholdIn } from './gate';
import type { Threshold } from './gate';
import { reportOf, withAdviceOnce } from './report';
import { printReport } from './text';
import { measure, usualRuns } from './trials';
import { reportWithoutModel } from './unmodelled';

export async function audit(args: Arguments): Promise<number> {
  const { files, flags, values } = args;
  if (files.length === 0) throw new UsageError('a FILE or an address is missing; see hashslot audit --help');
  const threshold = thresholdIn(args);
  const [runs, script] = [values.get('runs'), values.get('script')];
  const count = runs === undefined ? null : parseCount('runs', runs, { min: 0, max: 10_000 });
  if (script !== undefined) {
    if (files.some((file) => resolve(file) === resolve(script)))
      throw new UsageError(`--script would overwrite ${script}, which is to be read`);
    mustBeWritable(script);
  }
  const reported = await readReported(files, args).catch((error: unknown) => {
    if (error instanceof NoModelError) return error;
    throw error;
  });
  if (reported instanceof NoModelError) return auditWithoutModel(reported, threshold, flags.has('json'));
  const { model } = reported;
  const audited = auditOf(model);
  const results = await measure(audited, count ?? usualRuns(model));
  const fix = planFix(model);
  const gate = gateOf(reported, audited, results, threshold);
  const report = reportOf({ reported, audit: audited, results, fix, gate });
  const howTo = script === undefined ? undefined : howToApply(script, fix, args);
  process.stdout.write(
    flags.has('json')
      ? `${JSON.stringify(report)}\n`
      : printable(printReport(withAdviceOnce(report, audited), howTo)),
  );
  if (script !== undefined) save(script, fixScript(model, fix));
  warn([
    ...gate.failures.map((failure) => `failed: ${failure}`),
    ...gate.notJudged.map((gap) => `not judged: ${gap}`),
  ]);
  return gate.exitCode;
}

function auditWithoutModel(error: NoModelError, threshold: Threshold, isJson: boolean): number {
  const report = reportWithoutModel(error, threshold);
  if (!report) throw error;
  const { title, text } = report.verdict;
  process.stdout.write(isJson ? `${JSON.stringify(report)}\n` : printable(`${title}.\n${text}\n`));
  warn([`failed: ${title}`]);
  return report.exitCode;
}
