// Studies as files of JSON lines: what is studied in the first one, then one for each run. --keep appends to them, --shard prints
// them, --merge reads them. Boundary: a line that was cut short is left out, so that its run is done again.
import { appendFileSync, existsSync, readFileSync, renameSync } from 'node:fs';
import { readText } from '../../../runs/transcript';
import { UsageError } from '../options';
import type { Done, Shard, Study } from './plan';

export interface Saved {
  readonly file: string;
  readonly study: Study;
  readonly shard: Shard;
  readonly done: readonly Done[];
}

export const headLine = (study: Study, shard: Shard): string => `${JSON.stringify({ study, shard })}\n`;

export const runLine = ({ blocks }: Study, done: Done): string => {
  const setting = blocks[done.block]?.setting ?? '';
  const { block, seed, outage, readOutage, writesLost: lost, agreement, elected } = done;
  return `${JSON.stringify({ ...(setting !== '' && { setting }), block, seed, outage, readOutage, lost, agreement, elected })}\n`;
};

/** Null if the file is not there yet, or empty. A file that is appended to must be UTF-8. */
export function readSaved(file: string, { isAppendedTo = false } = {}): Saved | null {
  if (!existsSync(file)) return null;
  const lines = contentOf(file, isAppendedTo).split(/[\r\n]/);
  let head: Pick<Saved, 'study' | 'shard'> | null = null;
  const done: Done[] = [];
  for (const line of lines) {
    const value = parse(line);
    if (value === null) continue;
    if (isHead(value)) {
      if (head && head.study.by !== value.study.by)
        throw new UsageError(`${file} has runs of two versions: ${head.study.by} and ${value.study.by}`);
      head = value;
    } else if (head && isRun(value)) {
      const { block, seed, outage, readOutage, lost: writesLost, agreement, elected } = value;
      done.push({
        block,
        seed,
        outage,
        ...(readOutage !== undefined && { readOutage }),
        writesLost,
        agreement,
        elected,
      });
    }
  }
  if (head) return { file, ...head, done };
  if (lines.every((line) => line.trim() === '')) return null;
  throw new UsageError(`${file}: expected what hashslot study --shard prints, or a file of --keep`);
}

export function append(file: string, lines: string): void {
  try {
    appendFileSync(file, lines);
  } catch (error) {
    throw new UsageError(`cannot write ${file}: ${codeOf(error)}`);
  }
}

/** Renames a file, and returns its new name. `*.jsonl` does not match it any more. */
export function setAside(file: string): string {
  let name = `${file}.old`;
  for (let i = 2; existsSync(name); i++) name = `${file}.old${i}`;
  try {
    renameSync(file, name);
  } catch (error) {
    throw new UsageError(`cannot rename ${file} to ${name}: ${codeOf(error)}`);
  }
  return name;
}

function contentOf(file: string, isAppendedTo: boolean): string {
  try {
    const bytes = readFileSync(file);
    // `>` in Windows PowerShell writes UTF-16. A file that ends in the middle of a character is read as far as it goes.
    const text = isAppendedTo ? null : readText(bytes);
    return typeof text === 'string' ? text : new TextDecoder().decode(bytes);
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${codeOf(error)}`);
  }
}

const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : String(error);

function parse(line: string): object | null {
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}

interface Run {
  readonly block: number;
  readonly seed: number;
  readonly outage: number | null;
  readonly readOutage?: number | null;
  readonly lost: number;
  readonly agreement: number | null;
  readonly elected: readonly string[];
}

const isCount = (value: unknown, least = 0): boolean => Number.isInteger(value) && Number(value) >= least;

const isRun = (run: Partial<Run>): run is Run =>
  [run.block, run.seed, run.lost].every((value) => isCount(value)) &&
  [run.outage, run.readOutage ?? null, run.agreement].every((time) => time === null || isCount(time)) &&
  Array.isArray(run.elected);

function isHead(head: Partial<Saved>): head is Pick<Saved, 'study' | 'shard'> {
  const { study, shard } = head;
  return (
    Array.isArray(study?.blocks) &&
    isCount(study.firstSeed) &&
    [study.runs, shard?.index, shard?.count].every((value) => isCount(value, 1))
  );
}
