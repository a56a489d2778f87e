// A run as a file: the JSON of a link, not packed, so that people can read it. The file's name says what it is.
// Boundary: texts; the page reads and saves files.
import { jsonMistake, placeOf } from './jsonMistake';
import { isRefusal, limits } from './refusal';
import type { ShareRefusal } from './refusal';
import { printRun } from './printRun';
import { readRun } from './run';
import type { SharedRun } from './run';

export const FILE_ENDING = '.hashslot.json';

const FORMAT = 'hashslot run';

export const printFile = (run: SharedRun): string =>
  `${JSON.stringify({ format: FORMAT, ...printRun(run) }, null, 1)}\n`;

/**
 * Parses a saved run, or says why it cannot. A person may have edited the file, so only its content is
 * checked.
 */
export function readFile(text: string): SharedRun | ShareRefusal {
  if (text.length > limits.fileBytes) return { why: 'tooLarge', limit: limits.fileBytes };
  try {
    const input: unknown = JSON.parse(text);
    const isOurs = typeof input === 'object' && input !== null && 'format' in input;
    if (!isOurs || input.format !== FORMAT) return { why: 'notARun' };
    const run = readRun(input);
    return isRefusal(run) && run.why === 'damaged' ? { why: 'notARun' } : run;
  } catch (error) {
    if (error instanceof SyntaxError)
      return text.includes(FORMAT)
        ? { why: 'wrongJson', ...placeOf(text, jsonMistake(text)) }
        : { why: 'notARun' };
    throw error;
  }
}
