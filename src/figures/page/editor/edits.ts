// Classifies a change in the text field as an edit or a replacement, and tidies pasted lines. Pure.
import type { EditorState, Transaction } from '@codemirror/state';
import { beginsWithWorld } from '../../../runs/transcript/index.ts';
import { tidyText } from '../../../runs/transcript/tidyText.ts';
import type { EditKind } from './draftStorage.ts';

/**
 * The fewest removed characters that count as a replacement, so that deleting a word of a very short text
 * begins no second draft.
 */
const MIN_REPLACED_CHARS = 12;

export function classifyEdit(transaction: Transaction): EditKind {
  let removed = '';
  let inserted = '';
  transaction.changes.iterChanges((from, to, _, __, text) => {
    removed += transaction.startState.sliceDoc(from, to);
    inserted += text.toString();
  });
  const before = transaction.startState.doc.toString().trim();
  const isPaste = transaction.isUserEvent('input.paste');
  if (isPaste && removed.trim() === before) return 'pasted';
  const isMost = removed.length >= MIN_REPLACED_CHARS && removed.length * 2 > before.length;
  return isMost || (isPaste && removed.includes('\n') && beginsWithWorld(inserted)) ? 'replaced' : 'edited';
}

/**
 * Returns pasted text, tidied for insertion at the cursor. The start of the cursor's line decides whether its
 * first words are a verb, a value or a comment.
 */
export function tidyPasted(text: string, state: EditorState): string {
  const { from } = state.selection.main;
  const start = state.sliceDoc(state.doc.lineAt(from).from, from);
  const tidied = tidyText(start + text);
  return tidied.startsWith(start) ? tidied.slice(start.length) : text;
}
