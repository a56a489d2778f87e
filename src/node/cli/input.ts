// The text that a command is given: a file, or standard input.
import { readFileSync } from 'node:fs';
import { describeNotText, isNotText, readText } from '../../runs/transcript';
import { UsageError } from './options';

export interface Input {
  /** As messages name it. */
  readonly name: string;
  readonly text: string;
}

/** `-` is standard input. */
export function textIn(file: string, encoding?: string): Input {
  const name = file === '-' ? 'standard input' : file;
  const text = readText(contentOf(file), encoding);
  if (isNotText(text)) throw new UsageError(`${name}: ${describeNotText(text)}`);
  return { name, text };
}

function contentOf(file: string): Uint8Array {
  try {
    return readFileSync(file === '-' ? 0 : file);
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${(error as NodeJS.ErrnoException).code ?? String(error)}`);
  }
}
