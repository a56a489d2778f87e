// The command `hashslot study`. It simulates one scenario under many seeds, and prints statistics of the
// results. The scenario is a transcript, or with --from the failure of servers in a real deployment.
// Boundary: connects the other files of this folder. The metrics are computed in src/runs/study.
import { auditOf } from '../../../audit/verdict/index.ts';
import type { Instant } from '../../../engine/index.ts';
import { copyRun } from '../../../runs/transcript/index.ts';
import { UsageError } from '../options.ts';
import type { Arguments } from '../options.ts';
import { mustBeWritable, continueAfterBrokenPipe, warn, warnIgnored } from '../output.ts';
import { readReported } from '../../../audit/cli/reported/read.ts';
import { remarksOn } from '../../../audit/cli/reported/remarks.ts';
import { runInputOf } from '../runInput.ts';
import { checkSavedHash } from '../savedRun.ts';
import { openJournal } from './journal.ts';
import type { StudyJournal, JournalOptions } from './journal.ts';
import { compareKeptStudy } from './earlier.ts';
import { runLine } from './file.ts';
import { blocksFrom, chooseLost, parseFault } from './from.ts';
import { failureIn, keysWarning, unitWarning } from './limit.ts';
import { merge } from './merge.ts';
import { readOptions } from './options.ts';
import type { StudyOptions } from './options.ts';
import { releaseLabel, SINGLE_SHARD } from './plan.ts';
import type { FinishedStudyRun, Study } from './plan.ts';
import { loadLabel, printCsv, printEnd, printFailure, printTable, versionLabel } from './print.ts';
import { showProgress } from './progress.ts';
import { checkReportExtension, saveReport, withoutNames } from './report.ts';
import { RefusedActionError, runAll } from './threads.ts';
import { blocksOf } from './vary.ts';

const EXIT_INTERRUPTED = 130;

/**
 * Runs `hashslot study`, and returns the exit code: 1 if a run exceeds a limit of --fail, 130 if interrupted,
 * and otherwise 0. With --merge it runs nothing, and combines the results of shards.
 */
export async function study(args: Arguments): Promise<number> {
  const options = readOptions(args);
  const { runs, firstSeed, shard, print } = options;
  const report = args.values.get('report') ?? null;
  if (report !== null) {
    checkReportExtension(report);
    mustBeWritable(report);
  }
  if (report !== null || options.limits.length > 0 || args.values.has('keep')) continueAfterBrokenPipe();
  warn(options.limits.flatMap((limit) => unitWarning(limit) ?? []));
  if (args.flags.has('merge')) {
    warnIgnored(args, ['threads'], '--merge runs nothing');
    warnIgnored(args, ['encoding'], 'the files of shards are UTF-8 or UTF-16');
    const merged = merge(args.files);
    warn(merged.study.remarks ?? []);
    if (print === 'json') for (const one of merged.done) process.stdout.write(runLine(merged.study, one));
    return conclude(merged.study, merged.done, options);
  }
  const from = args.values.get('from');
  const { blocks, remarks, compareKept } =
    from === undefined ? await readTranscript(options) : await readDeployment(from, options);
  const plan: Study = { by: releaseLabel, blocks, remarks, firstSeed, runs };
  const isPrinted = shard !== null || print === 'json';
  const journal = openJournal(plan, shard ?? SINGLE_SHARD, {
    file: args.values.get('keep') ?? null,
    isPrinted,
    printsHeader: shard !== null,
    compareKept,
  });
  const isComplete = await runRemaining(plan, journal, options.threads);
  if (shard) warn(versionLabel(journal.study));
  if (shard) warnIgnored(args, ['names'], 'a shard has no report');
  const code = shard ? 0 : conclude(journal.study, journal.done(), options);
  return isComplete ? code : EXIT_INTERRUPTED;
}

/**
 * What is studied. `blocks` has one transcript for each setting that --vary compares, and `remarks` has the
 * caveats about a real deployment. Both names are keys in the files of --keep and --shard.
 */
type StudyInput = Pick<Study, 'blocks' | 'remarks'> & Pick<JournalOptions, 'compareKept'>;

/** Reads the scenario from a transcript or a saved run. */
async function readTranscript({ args }: StudyOptions): Promise<StudyInput> {
  const { name, text, saved } = await runInputOf(args.files[0] ?? '-', args.values.get('encoding'));
  if (saved) checkSavedHash(name, saved);
  const transcript = saved ? copyRun({ ...saved, end: saved.at as Instant }) : text;
  return { blocks: blocksOf(name, transcript, args.lists.get('vary') ?? []) };
}

/** Builds the scenario for --from: the deployment that `source` describes, and the failure to try in it. */
async function readDeployment(source: string, { args, limits }: StudyOptions): Promise<StudyInput> {
  const fault = parseFault(args.values.get('fault'));
  const reported = await readReported([source], args);
  const { name, model } = reported;
  const audit = auditOf(model);
  const warnAboutSource = (lines: readonly string[]): void => warn(lines.map((line) => `${name}: ${line}`));
  const vary = args.lists.get('vary') ?? [];
  const remarks = remarksOn(
    reported,
    audit,
    vary.some((one) => one.startsWith('version=')),
  );
  warnAboutSource(remarks);
  const lose = (args.values.get('lose') ?? '').split(',').flatMap((word) => word.trim() || []);
  const trial = { fault, lost: chooseLost(audit, fault, lose), vary };
  const blocks = blocksFrom(name, model, trial);
  if (trial.lost.some((one) => !lose.includes(one)))
    warnAboutSource([`--lose means ${trial.lost.join(', ')}`]);
  if (blocks.every(({ load }) => load === null) && limits.some(({ quantity }) => quantity === 'lost'))
    warn(['no write can be lost in this trial, so --fail counts 0; try --fault power or --fault partition']);
  return { blocks, remarks, compareKept: (earlier) => compareKeptStudy(earlier, model, trial) };
}

/** Runs all remaining tasks. Returns true if all have finished, and false after Ctrl-C or SIGTERM. */
async function runRemaining(plan: Study, journal: StudyJournal, threads: number): Promise<boolean> {
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  process.once('SIGINT', stop).once('SIGTERM', stop);
  const progress = showProgress(journal);
  const onDone = (one: FinishedStudyRun): void => {
    journal.add(one);
    progress.step();
  };
  try {
    await runAll({ study: plan, tasks: journal.left, threads, onDone }, interrupt.signal);
  } catch (error) {
    throw error instanceof RefusedActionError ? new UsageError(error.message) : error;
  } finally {
    progress.clear();
    process.off('SIGINT', stop).off('SIGTERM', stop);
  }
  return !interrupt.signal.aborted;
}

/** Prints the result, and returns the exit code. */
function conclude(
  plan: Study,
  done: readonly FinishedStudyRun[],
  { args, limits, print }: StudyOptions,
): number {
  const failure = failureIn(plan, limits, done);
  if (print === 'json') process.stdout.write(printEnd(plan, done, failure));
  else process.stdout.write(print === 'csv' ? printCsv(plan, done) : printTable(plan, done));
  if (print !== 'table') warn([...loadLabel(plan), ...versionLabel(plan)]);
  warn(keysWarning(limits, done));
  // A spreadsheet has no place for a transcript.
  if (failure && print === 'csv') process.stderr.write(printFailure(plan, failure));
  else if (failure && print === 'table') process.stdout.write(`\n${printFailure(plan, failure)}`);
  const report = args.values.get('report') ?? null;
  const hidden = report === null ? null : withoutNames(plan, done);
  if (!hidden) warnIgnored(args, ['names'], 'it is for a --report with passwords or your own servers');
  const reported = hidden && !args.flags.has('names') ? hidden : { study: plan, done };
  if (hidden && reported === hidden) warn([hidden.warning]);
  if (report !== null) saveReport(report, reported.study, reported.done);
  return failure ? 1 : 0;
}
