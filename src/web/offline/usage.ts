// Records which groups of files this tab has used, so that only those are saved for offline use.
// Boundary: register.ts passes them on to the service worker.
import type { Language } from '../../runs/languages.ts';
import type { FileGroup } from '../../runs/urls/siteFiles.ts';

const used = new Set<FileGroup>(['common']);
let pageLanguage: Language | null = null;
let onChange = (): void => {};

/** Sets the function that is called when the tab uses another group. */
export const watchUsage = (listener: () => void): void => void (onChange = listener);

export function recordUse(group: FileGroup): void {
  if (used.has(group)) return;
  used.add(group);
  onChange();
}

export function recordPageLanguage(language: Language): void {
  pageLanguage = language;
  used.add(language);
  onChange();
}

/** Records the main thread's copy of the engine as used, if this engine runs there. */
export function recordEngine({ place }: { readonly place: 'worker' | 'page' }): void {
  if (place === 'page') recordUse('mainThreadEngine');
}

export const usedGroups = (): readonly FileGroup[] => [...used];

/**
 * Returns the groups of files that the page needs to work offline as it is now, or null until its texts have
 * loaded. A language that the page no longer shows is left out.
 */
export const neededGroups = (): readonly FileGroup[] | null =>
  pageLanguage && ['common', pageLanguage, ...usedGroups().filter((group) => group === 'mainThreadEngine')];
