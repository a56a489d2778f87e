// `hashslot study`: a transcript, or a loss in a reported cluster, under many seeds, and its results.
// Boundary: puts the other study files together. The metrics are those of src/runs/study, whatever ran where.
import { auditOf } from '../../../audit/verdict';
import type { Instant } from '../../../engine';
import { copyRun } from '../../../runs/transcript';
import { UsageError } from '../options';
import type { Arguments } from '../options';
import { mustBeWritable, outliveReader, warn, warnIgnored } from '../output';
import { readReported } from '../reported/read';
import { remarksOn } from '../reported/remarks';
import { runInputOf } from '../runInput';
import { checkSavedHash } from '../savedRun';
import { openBook } from './book';
import type { Book, BookOptions } from './book';
import { likenessOf } from './earlier';
import { runLine } from './file';
import { blocksFrom, chooseLost, parseFault } from './from';
import { failureIn, keysWarning, unitWarning } from './limit';
import { merge } from './merge';
import { readOptions } from './options';
import type { StudyOptions } from './options';
import { maker, WHOLE } from './plan';
import type { FinishedStudyRun, Study } from './plan';
import { loadLabel, printCsv, printEnd, printFailure, printTable, versionLabel } from './print';
import { showProgress } from './progress';
import { formOf, saveReport } from './report';
import { RefusedActionError, runAll } from './threads';
import { blocksOf } from './vary';

const INTERRUPTED = 130;

export async function study(args: Arguments): Promise<number> {
  const options = readOptions(args);
  const { runs, firstSeed, shard, print } = options;
  const report = args.values.get('report') ?? null;
  if (report !== null) {
    formOf(report);
    mustBeWritable(report);
  }
  if (report !== null || options.limits.length > 0 || args.values.has('keep')) outliveReader();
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
  const { blocks, remarks, likeness } =
    from === undefined ? await readTranscript(options) : await readFrom(from, options);
  const wanted: Study = { by: maker, blocks, remarks, firstSeed, runs };
  const isPrinted = shard !== null || print === 'json';
  const book = openBook(wanted, shard ?? WHOLE, {
    file: args.values.get('keep') ?? null,
    isPrinted,
    hasHead: shard !== null,
    likeness,
  });
  const isWhole = await carryOut(wanted, book, options.threads);
  if (shard) warn(versionLabel(book.study));
  const code = shard ? 0 : conclude(book.study, book.done(), options);
  return isWhole ? code : INTERRUPTED;
}

type Subject = Pick<Study, 'blocks' | 'remarks'> & Pick<BookOptions, 'likeness'>;

async function readTranscript({ args }: StudyOptions): Promise<Subject> {
  const { name, text, saved } = await runInputOf(args.files[0] ?? '-', args.values.get('encoding'));
  if (saved) checkSavedHash(name, saved);
  const transcript = saved ? copyRun({ ...saved, end: saved.at as Instant }) : text;
  return { blocks: blocksOf(name, transcript, args.lists.get('vary') ?? []) };
}

async function readFrom(source: string, { args, limits }: StudyOptions): Promise<Subject> {
  const fault = parseFault(args.values.get('fault'));
  const reported = await readReported([source], args);
  const { name, model } = reported;
  const audit = auditOf(model);
  const say = (lines: readonly string[]): void => warn(lines.map((line) => `${name}: ${line}`));
  const vary = args.lists.get('vary') ?? [];
  const remarks = remarksOn(
    reported,
    audit,
    vary.some((one) => one.startsWith('version=')),
  );
  say(remarks);
  const lose = (args.values.get('lose') ?? '').split(',').flatMap((word) => word.trim() || []);
  const trial = { fault, lost: chooseLost(audit, fault, lose), vary };
  const blocks = blocksFrom(name, model, trial);
  if (trial.lost.some((one) => !lose.includes(one))) say([`--lose means ${trial.lost.join(', ')}`]);
  if (blocks.every(({ load }) => load === null) && limits.some(({ quantity }) => quantity === 'lost'))
    warn(['no write can be lost in this trial, so --fail counts 0; try --fault power or --fault partition']);
  return { blocks, remarks, likeness: (earlier) => likenessOf(earlier, model, trial) };
}

/** Runs all remaining tasks. Returns false if Ctrl-C or SIGTERM has ended them early. */
async function carryOut(wanted: Study, book: Book, threads: number): Promise<boolean> {
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  process.once('SIGINT', stop).once('SIGTERM', stop);
  const progress = showProgress(book);
  const onDone = (one: FinishedStudyRun): void => {
    book.add(one);
    progress.step();
  };
  try {
    await runAll({ study: wanted, tasks: book.left, threads, onDone }, interrupt.signal);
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
  wanted: Study,
  done: readonly FinishedStudyRun[],
  { args, limits, print }: StudyOptions,
): number {
  const failure = failureIn(wanted, limits, done);
  if (print === 'json') process.stdout.write(printEnd(wanted, done, failure));
  else process.stdout.write(print === 'csv' ? printCsv(wanted, done) : printTable(wanted, done));
  if (print !== 'table') warn([...loadLabel(wanted), ...versionLabel(wanted)]);
  warn(keysWarning(limits, done));
  // A spreadsheet has no place for a transcript.
  if (failure && print === 'csv') process.stderr.write(printFailure(wanted, failure));
  else if (failure && print === 'table') process.stdout.write(`\n${printFailure(wanted, failure)}`);
  const report = args.values.get('report') ?? null;
  if (report !== null) saveReport(report, wanted, done);
  return failure ? 1 : 0;
}
