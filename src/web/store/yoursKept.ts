// A person's own clusters, kept for this tab: the texts without their passwords, the answers, and where the history shows them.
// Boundary: storage may be full or forbidden, and may hold anything. The first visit loads this file, so it imports no model.
import type { Answers } from '../../analysis/audit';

const TEXT = 'hashslot.yours';
const ADDRESS = 'hashslot.yours.address';

const MOST_KEPT = 10;

interface Kept {
  readonly key: string;
  readonly text: string;
  readonly answers: Answers;
}

/** False if it was refused. What was there before is gone in any case. */
function write(key: string, value: string | null): boolean {
  try {
    sessionStorage.removeItem(key);
    if (value !== null) sessionStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}

function read(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/** The latest first. They are here too, since storage may refuse them. */
const held: { all?: readonly Kept[] } = {};

/** False if a reload will not find it. Earlier deployments give way to it. */
export function keepYours(kept: Kept): boolean {
  held.all = [kept, ...keptYours().filter(({ key }) => key !== kept.key)].slice(0, MOST_KEPT);
  return write(TEXT, JSON.stringify(held.all)) || write(TEXT, JSON.stringify([kept]));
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

/** The state of an entry in the browser's history that shows such a cluster: its verdict, or one of its runs. */
export interface YoursEntry {
  readonly yours: string;
  readonly isRun: boolean;
}

/** By the timeline of each run that was opened for such a cluster. */
export const yoursEntries = new WeakMap<object, YoursEntry>();

export function presentEntry(): YoursEntry | null {
  const { yours, isRun } = (history.state ?? {}) as Record<string, unknown>;
  return typeof yours === 'string' ? { yours, isRun: isRun === true } : null;
}

const address = (): string => location.search + location.hash;

export const keepAddress = (isYours: boolean): boolean =>
  write(ADDRESS, isYours ? JSON.stringify(address()) : null);

/** Whether the tab showed that cluster when it left this address. */
export const wasYours = (): boolean => read(ADDRESS) === address();
