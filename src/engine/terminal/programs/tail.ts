// head and tail. Source: GNU coreutils; SPEC L10.
import { after } from '../../kernel/time';
import type { Duration } from '../../kernel/time';
import { readFile } from '../../machine/files';
import { filesFor, write } from '../sh/context';
import type { Context } from '../sh/context';
import type { Followed, Wait } from '../sh/job';
import { refuse } from '../sh/limits';
import { countOf, eachText, pathOf, print, readOptions } from './call';
import type { Call } from './call';

export const TAIL = 'shell tail';
const LOOK_EVERY_US = 100_000 as Duration;

export function headOrTail(call: Call): number | Wait {
  const isHead = call.name === 'head';
  const args = call.args.map((word, i) => (i === 0 ? word.replace(/^-(\d+)([fF]?)$/, '-$2n$1') : word));
  const { given, operands } = readOptions({ ...call, args }, isHead ? 'n:' : 'fFn:');
  const follows = (given.has('f') || given.has('F')) && operands.length > 0;
  if (follows && call.streams.output.to === 'buffer')
    refuse('tail: -f is not supported in a pipe or $(...). Use grep on the file.');
  const wanted = given.get('n')?.at(-1) ?? '10';
  const isFromOtherEnd = wanted.startsWith(isHead ? '-' : '+');
  const count = countOf(call, wanted.slice(Number(isFromOtherEnd)));
  const lengths = new Map<string, number>();
  const status = eachText(call, operands, (text, name) => {
    if (operands.length > 1) print(call, `${lengths.size > 0 ? '\n' : ''}==> ${name} <==\n`);
    lengths.set(name, text.length);
    const lines = text.split(/(?<=\n)/);
    const cut = Math.max(0, isHead === isFromOtherEnd ? lines.length - count : count - Number(!isHead));
    print(call, (isHead ? lines.slice(0, cut) : lines.slice(cut)).join(''));
  });
  const names = given.has('F') ? operands : [...lengths.keys()];
  if (!follows || names.length === 0) return status;
  const files = names.map((name): Followed => ({
    name,
    path: pathOf(call, name),
    length: lengths.get(name) ?? 0,
  }));
  lookAgain(call);
  return { for: 'tail', files, shown: [...lengths.keys()].at(-1) ?? '' };
}

const lookAgain = ({ job, out }: Context): void => out.setTimer(TAIL, job.id, after(out.now, LOOK_EVERY_US));

/** Prints what the files have got since the last look. That does not count towards the limit of the line. */
export function followFiles(context: Context): void {
  const { job } = context;
  const { waits, steps, streams } = job;
  if (waits?.for !== 'tail') return;
  for (const file of waits.files) {
    const read = readFile(filesFor(context, 'tail'), file.path);
    if (!('text' in read) || read.text.length === file.length) continue;
    const isCut = read.text.length < file.length;
    if (isCut) write(context, streams.errors, `tail: ${file.name}: file truncated\n`);
    const heading = waits.files.length > 1 && waits.shown !== file.name ? `\n==> ${file.name} <==\n` : '';
    write(context, streams.output, heading + read.text.slice(isCut ? 0 : file.length));
    file.length = read.text.length;
    waits.shown = file.name;
  }
  job.steps = steps;
  lookAgain(context);
}
