// Stores the deployments that this tab has audited, so that a reload finds them: the pasted texts without
// passwords, and the user's answers.
import type { Answers } from '../verdict/index.ts';
import { readJsonItem, replaceSessionItem } from '../../web/store/browserStorage.ts';

const STORAGE_KEY = 'hashslot.yours';
const MAX_SAVED_DEPLOYMENTS = 10;

interface SavedDeployment {
  readonly key: string;
  readonly text: string;
  readonly answers: Answers;
}

/** The saved deployments, newest first. They are cached in memory, since storage may refuse them. */
const cache: { all?: readonly SavedDeployment[] } = {};

/**
 * Saves a deployment, and drops the earlier ones from storage if there is no room. Returns false if it could
 * not be stored.
 */
export function saveDeployment(deployment: SavedDeployment): boolean {
  cache.all = [deployment, ...loadSavedDeployments().filter(({ key }) => key !== deployment.key)].slice(
    0,
    MAX_SAVED_DEPLOYMENTS,
  );
  return (
    replaceSessionItem(STORAGE_KEY, JSON.stringify(cache.all)) ||
    replaceSessionItem(STORAGE_KEY, JSON.stringify([deployment]))
  );
}

export const loadSavedDeployments = (): readonly SavedDeployment[] =>
  cache.all ?? [readJsonItem('sessionStorage', STORAGE_KEY)].flat().flatMap(parseSavedDeployment);

function parseSavedDeployment(stored: unknown): readonly SavedDeployment[] {
  const { key, text, answers } = (stored ?? {}) as Record<string, unknown>;
  if (typeof text !== 'string' || typeof answers !== 'object' || answers === null) return [];
  const valid = Object.entries(answers).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  return [{ key: String(key), text, answers: Object.fromEntries(valid) }];
}
