// Copies a text and shows the result: a word if it worked, or the selected text in a field if the browser refused.
import { useCallback, useState } from 'react';
import { copy } from './clipboard';
import { useAttempts } from './Failed';
import type { Attempts } from './Failed';
import { useWords } from './words';

export interface Copying extends Attempts {
  /** The result of the last copy. */
  readonly done: string | null;
  readonly refused: string | null;
  readonly copyText: (text: string, done: string) => Promise<void>;
  readonly say: (text: string | null) => void;
}

export function useCopying(): Copying {
  const [done, say] = useState<string | null>(null);
  const [refused, setRefused] = useState<string | null>(null);
  const copyText = useCallback(async (text: string, word: string) => {
    const isCopied = await copy(text);
    say(isCopied ? word : null);
    setRefused(isCopied ? null : text);
  }, []);
  return { done, refused, copyText, say, ...useAttempts() };
}

export function Outcome({ copying }: { readonly copying: Copying }) {
  const texts = useWords().share;
  const { done, refused, failure } = copying;
  return (
    <div className="share-outcome">
      <p role="status">{done}</p>
      {failure}
      {refused !== null && (
        <label>
          {texts.copyThis}
          <textarea
            key={refused}
            ref={(field) => field?.select()}
            className="code"
            readOnly
            rows={4}
            defaultValue={refused}
          />
        </label>
      )}
    </div>
  );
}
