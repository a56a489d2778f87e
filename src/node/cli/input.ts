// The text that a command is given: a file, or standard input.
import { readFileSync } from 'node:fs';
import { getSystemErrorMap } from 'node:util';
import { describeNotText, isNotText, readText } from '../../runs/transcript';
import { UsageError, withoutSecret } from './options';

export interface Input {
  /** As messages name it. */
  readonly name: string;
  readonly text: string;
  /** If lines were taken out: the number that each of the others had. */
  readonly numbers?: readonly number[];
}

/** `-` is standard input. */
export function textIn(file: string, encoding?: string, read = readText): Input {
  const name = file === '-' ? 'standard input' : file;
  const text = read(contentOf(file), encoding);
  if (isNotText(text)) throw new UsageError(`${name}: ${describeNotText(text)}`);
  return { name, text };
}

/** "ENOENT (no such file or directory)" */
function reasonOf(error: unknown): string {
  const [code, text] = getSystemErrorMap().get((error as NodeJS.ErrnoException).errno ?? 0) ?? [];
  return code ? `${code} (${text})` : String(error);
}

function contentOf(file: string): Uint8Array {
  try {
    return readFileSync(file === '-' ? 0 : file);
  } catch (error) {
    throw new UsageError(`cannot read ${withoutSecret(file)}: ${reasonOf(error)}`);
  }
}
