// What only a figure's author can act on goes to the console: another hash, and odd lines of the transcript.
import { RULES } from '../../runs/share/rules';
import { useStore } from '../store';

// oxlint-disable-next-line no-console -- the reader must not see it
export const tellAuthor = (message: string): void => console.warn(`hashslot: ${message}`);

export function tellOfOtherHash(rules = RULES): void {
  const why =
    rules === RULES
      ? 'it was changed, or made with another version of Hashslot'
      : `it was made under rules ${rules} and is computed under rules ${RULES}`;
  tellAuthor(`the run of this figure does not match its saved hash: ${why}. Check it, and share it again.`);
}

export function watchHash(): void {
  useStore.subscribe(({ shared }, before) => {
    if (shared?.verdict === 'other' && shared !== before.shared) tellOfOtherHash(shared.rules);
  });
}
