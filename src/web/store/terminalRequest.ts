// Hands work from the key field to the terminal: a line that the field cannot send, or a client whose window
// should open.
import type { Action } from '../../engine/record';
import { create } from 'zustand';
import { showPanel } from './page';

type TerminalRequest = { readonly line: string } | { readonly client: string };

export const useTerminalRequest = create<TerminalRequest | null>()(() => null);

export function continueInTerminal(request: TerminalRequest): void {
  useTerminalRequest.setState(request, true);
  showPanel('terminal');
}

/** The id of the terminal window in which the key field has begun a transaction, or null. */
export const useFieldWindow = create<string | null>()(() => null);

/**
 * Returns whether the key field's terminal window has an open MULTI or only a WATCH, judging by the actions
 * so far. Returns null once the transaction is over or undone.
 */
export function fieldTransaction(past: readonly Action[]): 'multi' | 'watch' | null {
  const window = useFieldWindow.getState();
  const words = past.flatMap((action) => {
    if (!('id' in action) || action.id !== window) return [];
    if (action.type !== 'type') return 'quit';
    return (
      /^\s*(multi|watch|unwatch|exec|discard|reset|quit|exit)\b/i.exec(action.line)?.[1]?.toLowerCase() ?? []
    );
  });
  const last = words.at(-1);
  return last === 'multi' || last === 'watch' ? last : null;
}
