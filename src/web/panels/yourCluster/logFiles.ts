// Reads dropped or chosen files as text, and decompresses gzip.
// Boundary: the size limit for logs applies to all files together.
import type { Scanned } from '../../../audit/logs';
import { isGzip, MOST_LOG_BYTES, readLogOrText } from '../../../audit/read';
import { isNotText } from '../../../runs/transcript';
import { gunzip } from './gunzip';

type Text = Scanned['rest'];

const sizeOf = (source: File | string): number => (typeof source === 'string' ? source.length : source.size);

/** Returns the name and text of each file or pasted string, or null if together they are too large. */
export async function textsOf(sources: readonly (File | string)[]): Promise<Text[] | null> {
  let remainingBytes = MOST_LOG_BYTES - sources.reduce((sum, source) => sum + sizeOf(source), 0);
  if (remainingBytes < 0) return null;
  const texts: Text[] = [];
  for (const source of sources) {
    if (typeof source === 'string') {
      texts.push({ name: '', text: source });
      continue;
    }
    const bytes = await bytesOf(source, remainingBytes + source.size).catch(() => undefined);
    if (bytes === null) return null;
    remainingBytes += source.size - (bytes?.length ?? 0);
    const text = bytes && readLogOrText(bytes);
    const isUnreadable = text === undefined || isNotText(text);
    texts.push({ name: source.name, text: isUnreadable ? '' : text, isUnreadable });
  }
  return texts;
}

async function bytesOf(file: File, remainingBytes: number): Promise<Uint8Array | null> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return isGzip(bytes) ? gunzip(bytes, remainingBytes) : bytes;
}
