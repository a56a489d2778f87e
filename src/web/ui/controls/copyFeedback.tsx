// The state and feedback of Copy buttons: a confirmation if copying worked, or the text selected in a field
// if the browser refused.
import { useCallback, useState } from 'react';
import { copyToClipboard, copyWhenReady } from '../browser/clipboard.ts';
import { useRetry } from '../loading/ErrorFallback.tsx';
import type { RetryControls } from '../loading/ErrorFallback.tsx';
import { useWords } from '../words.tsx';

export interface CopyState extends RetryControls {
  /** The confirmation to show after the last copy, or null. */
  readonly done: string | null;
  readonly refused: string | null;
  /**
   * Copies a text, and shows `done` if that worked. Call it during the click, with a promise if the text is
   * not ready.
   */
  readonly copyText: (text: string | Promise<string | null>, done: string | Promise<string>) => Promise<void>;
  readonly say: (text: string | null) => void;
}

export function useCopyState(): CopyState {
  const [done, say] = useState<string | null>(null);
  const [refused, setRefused] = useState<string | null>(null);
  const copyText = useCallback(
    async (given: string | Promise<string | null>, word: string | Promise<string>) => {
      const [isCopied, text, confirmation] = await Promise.all([
        typeof given === 'string' ? copyToClipboard(given) : copyWhenReady(given),
        Promise.resolve(given),
        Promise.resolve(word),
      ]);
      say(isCopied ? confirmation : null);
      setRefused(isCopied ? null : text);
    },
    [],
  );
  return { done, refused, copyText, say, ...useRetry() };
}

const selectOnMount = (field: HTMLTextAreaElement | null): void => field?.select();

/** Shows the result of a copy: a confirmation, an error, or the text to copy by hand. */
export function CopyFeedback({ copying }: { readonly copying: CopyState }) {
  const texts = useWords().share;
  const { done, refused, failure } = copying;
  return (
    <div className="share-outcome">
      <p role="status">{done}</p>
      {failure}
      {refused !== null && (
        <label>
          {texts.copyThis}
          <textarea key={refused} ref={selectOnMount} readOnly rows={4} defaultValue={refused} />
        </label>
      )}
    </div>
  );
}
