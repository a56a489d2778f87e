// `hashslot study`: a transcript, or a loss in a reported cluster, under many seeds, and its results.
// Boundary: puts the other study files together. The metrics are those of src/analysis/study, whatever ran where.
import type { Instant } from '../../../engine';
import { readFile } from '../../../runs/share/file';
import { isRefusal } from '../../../runs/share/refusal';
import { copyRun } from '../../../runs/transcript';
import { textIn } from '../input';
import { UsageError } from '../options';
import type { Arguments } from '../options';
import { checkSavedHash } from '../otherHash';
import { openBook } from './book';
import type { Book } from './book';
import { runLine } from './file';
import { transcriptFrom } from './from';
import { failureIn, unitWarning } from './limit';
import { readLive } from './live';
import { merge } from './merge';
import { readOptions } from './options';
import type { StudyOptions } from './options';
import { maker, WHOLE } from './plan';
import type { Done, Study } from './plan';
import { printCsv, printEnd, printFailure, printTable, versionLabel } from './print';
import { showProgress } from './progress';
import { formOf, saveReport } from './report';
import { Refused, runAll } from './threads';
import { blocksOf } from './vary';

const INTERRUPTED = 130;

export async function study(args: Arguments): Promise<number> {
  const options = readOptions(args);
  const { runs, firstSeed, shard, print } = options;
  const report = args.values.get('report') ?? null;
  if (report !== null) formOf(report);
  warn(options.limits.flatMap((limit) => unitWarning(limit) ?? []));
  if (args.flags.has('merge')) {
    const merged = merge(args.files);
    if (print === 'json') for (const one of merged.done) process.stdout.write(runLine(merged.study, one));
    return conclude(merged.study, merged.done, options);
  }
  const wanted: Study = { by: maker, blocks: await readBlocks(options), firstSeed, runs };
  const isPrinted = shard !== null || print === 'json';
  const book = openBook(wanted, shard ?? WHOLE, {
    file: args.values.get('keep') ?? null,
    isPrinted,
    hasHead: shard !== null,
  });
  const isWhole = await carryOut(wanted, book, options.threads);
  if (shard) warn(versionLabel(book.study));
  const code = shard ? 0 : conclude(book.study, book.done(), options);
  return isWhole ? code : INTERRUPTED;
}

function warn(lines: readonly string[]): void {
  for (const line of lines) process.stderr.write(`hashslot: ${line}\n`);
}

async function readBlocks({ args }: StudyOptions): Promise<Study['blocks']> {
  const vary = args.lists.get('vary') ?? [];
  const from = args.values.get('from') ?? null;
  const encoding = args.values.get('encoding');
  if (from === null) {
    const { name, text } = textIn(args.files[0] ?? '-', encoding);
    return blocksOf(name, /^\s*\{/.test(text) ? savedRun(name, text) : text, vary);
  }
  const { name, text } = /^rediss?:/i.test(from) ? await readLive(from, args) : textIn(from, encoding);
  const lose = (args.values.get('lose') ?? '').split(',').filter((word) => word !== '');
  const { transcript, hints } = transcriptFrom({
    name,
    text,
    lose,
    pattern: args.values.get('zones') ?? null,
  });
  for (const hint of hints) process.stderr.write(`hashslot: ${name}: ${hint}\n`);
  return blocksOf(name, transcript, vary);
}

/** A run that the page has saved, as a transcript. */
function savedRun(name: string, text: string): string {
  const saved = readFile(text);
  if (isRefusal(saved))
    throw new UsageError(`${name}: expected a transcript, or a run that the page has saved`);
  checkSavedHash(name, saved);
  return copyRun({ ...saved, end: saved.at as Instant });
}

/** Returns false if Ctrl-C, or the machine, has ended it early. */
async function carryOut(wanted: Study, book: Book, threads: number): Promise<boolean> {
  const interrupt = new AbortController();
  const stop = (): void => interrupt.abort();
  process.once('SIGINT', stop).once('SIGTERM', stop);
  const progress = showProgress(book);
  const onDone = (one: Done): void => {
    book.add(one);
    progress.step();
  };
  try {
    await runAll({ study: wanted, tasks: book.left, threads, onDone }, interrupt.signal);
  } catch (error) {
    throw error instanceof Refused ? new UsageError(error.message) : error;
  } finally {
    progress.clear();
    process.off('SIGINT', stop).off('SIGTERM', stop);
  }
  return !interrupt.signal.aborted;
}

/** Prints the result, and returns the exit code. */
function conclude(wanted: Study, done: readonly Done[], { args, limits, print }: StudyOptions): number {
  const report = args.values.get('report') ?? null;
  if (report !== null) saveReport(report, wanted, done);
  const failure = failureIn(wanted, limits, done);
  if (print === 'json') process.stdout.write(printEnd(wanted, done, failure));
  else process.stdout.write(print === 'csv' ? printCsv(wanted, done) : printTable(wanted, done));
  if (print !== 'table') warn(versionLabel(wanted));
  // A spreadsheet has no place for a transcript.
  if (failure && print === 'csv') process.stderr.write(printFailure(failure));
  else if (failure && print === 'table') process.stdout.write(`\n${printFailure(failure)}`);
  return failure ? 1 : 0;
}
