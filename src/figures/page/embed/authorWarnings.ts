// Console warnings for problems that only a figure's author can fix: a hash mismatch, and suspicious lines in
// the transcript.
import { RULES } from '../../../runs/share/rules.ts';
import { useStore } from '../../../web/store/index.ts';

// oxlint-disable-next-line no-console -- the reader must not see it
export const warnAuthor = (message: string): void => console.warn(`hashslot: ${message}`);

export function warnOfHashMismatch(rules = RULES): void {
  const why =
    rules === RULES
      ? 'it was changed, or made with another version of Hashslot'
      : `it was made under rules ${rules} and is computed under rules ${RULES}`;
  warnAuthor(`the run of this figure does not match its saved hash: ${why}. Check it, and share it again.`);
}

/** Warns the author whenever a shared run turns out not to match its saved hash. */
export function watchHashMismatch(): void {
  useStore.subscribe(({ shared }, before) => {
    if (shared?.verdict === 'other' && shared !== before.shared) warnOfHashMismatch(shared.rules);
  });
}
