// A hook that remembers which options came with an example. They suit only its text, so they go when the writer
// replaces that.
import { useState } from 'react';
import { withOptionsChange } from '../maker/options.ts';
import type { Options, OptionsChange } from '../maker/options.ts';
import { exampleDraft } from './draft.ts';
import type { Draft } from './draft.ts';
import type { EditKind, SavedDraft } from './draftStorage.ts';

/** Whether an edit begins another transcript. Deleting most of the lines after the first does not. */
const isAnotherText = (before: string, after: string, edit: EditKind): boolean =>
  edit === 'pasted' || (edit === 'replaced' && !after.startsWith(before.split('\n', 1).join()));

export function useExampleOptions({ example }: SavedDraft) {
  const [names] = useState(() => new Set(example ? Object.keys(exampleDraft(example, 'en').options) : []));
  return {
    /** Makes the changed options the writer's own. */
    adopt(change: OptionsChange): void {
      for (const name of Object.keys(change)) names.delete(name);
    },
    /** Returns the options that a draft keeps when its text becomes `typed`. */
    afterEdit({ text, options }: Draft, typed: string, edit: EditKind): Options {
      if (!isAnotherText(text, typed, edit)) return options;
      return withOptionsChange(options, Object.fromEntries([...names].map((name) => [name, null])));
    },
  };
}
