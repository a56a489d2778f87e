// Reads dropped or chosen files as text, and decompresses gzip.
// Boundary: the size limit for logs applies to all files together.
import type { ScannedLog } from '../../logs/index.ts';
import { isGzip, MAX_LOG_BYTES, decodeLogOrText } from '../../read/index.ts';
import { isNotText } from '../../../runs/transcript/index.ts';
import { gunzip } from './gunzip.ts';

type NamedText = ScannedLog['rest'];

const sizeOf = (source: File | string): number => (typeof source === 'string' ? source.length : source.size);

/** Returns the name and text of each file or pasted string, or null if together they are too large. */
export async function readSourceTexts(sources: readonly (File | string)[]): Promise<NamedText[] | null> {
  let remainingBytes = MAX_LOG_BYTES - sources.reduce((sum, source) => sum + sizeOf(source), 0);
  if (remainingBytes < 0) return null;
  const texts: NamedText[] = [];
  for (const source of sources) {
    if (typeof source === 'string') {
      texts.push({ name: '', text: source });
      continue;
    }
    const bytes = await bytesOf(source, remainingBytes + source.size).catch(() => undefined);
    if (bytes === null) return null;
    remainingBytes += source.size - (bytes?.length ?? 0);
    const text = bytes && decodeLogOrText(bytes);
    const isUnreadable = text === undefined || isNotText(text);
    texts.push({ name: source.name, text: isUnreadable ? '' : text, isUnreadable });
  }
  return texts;
}

async function bytesOf(file: File, remainingBytes: number): Promise<Uint8Array | null> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return isGzip(bytes) ? gunzip(bytes, remainingBytes) : bytes;
}
