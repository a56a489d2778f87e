// Stores the deployments that this tab has audited, so that a reload finds them: the pasted texts without
// passwords, and the user's answers.
import type { Answers } from '../../../audit/verdict';
import { read, write } from '../../store/yoursEntry';

const TEXT = 'hashslot.yours';
const MOST_KEPT = 10;

interface Kept {
  readonly key: string;
  readonly text: string;
  readonly answers: Answers;
}

/** The saved deployments, newest first. They are cached in memory, since storage may refuse them. */
const held: { all?: readonly Kept[] } = {};

/**
 * Saves a deployment, and drops the earlier ones from storage if there is no room. Returns false if it could
 * not be stored.
 */
export function keepYours(deployment: Kept): boolean {
  held.all = [deployment, ...keptYours().filter(({ key }) => key !== deployment.key)].slice(0, MOST_KEPT);
  return write(TEXT, JSON.stringify(held.all)) || write(TEXT, JSON.stringify([deployment]));
}

export const keptYours = (): readonly Kept[] => held.all ?? [read(TEXT)].flat().flatMap(keptIn);

function keptIn(stored: unknown): readonly Kept[] {
  const { key, text, answers } = (stored ?? {}) as Record<string, unknown>;
  if (typeof text !== 'string' || typeof answers !== 'object' || answers === null) return [];
  const valid = Object.entries(answers).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  return [{ key: String(key), text, answers: Object.fromEntries(valid) }];
}
