// A server is renamed where it is listed, and the rest of the text follows.
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { linkedNames } from './linkedNames.ts';

/** Deletes the word before the ^ letter by letter, and types another. */
function retyped(text: string, word: string): string {
  const anchor = text.indexOf('^');
  let state = EditorState.create({
    doc: text.replace('^', ''),
    selection: { anchor },
    extensions: linkedNames,
  });
  for (let to = anchor; /\w/.test(state.sliceDoc(to - 1, to)); to = state.selection.main.head)
    ({ state } = state.update({ changes: { from: to - 1, to }, userEvent: 'delete.backward' }));
  for (const letter of word)
    ({ state } = state.update(state.replaceSelection(letter), { userEvent: 'input.type' }));
  return state.doc.toString();
}

const textWith = (name: string, own = name): string =>
  [
    'cluster',
    `server r master=${name}`,
    `server ${own} slots=0-16383`,
    'client c1 SET m1 m1',
    `cut ${name} | r`,
    `node r CLUSTER REPLICATE <${name}>`,
    `mark m1 "${name} is gone, not m10 or m1:key. Poor ${name}."`,
  ].join('\n');

test.each(['seoul', 'run-r1'])('%s replaces m1, but not in data or in other names', (name) => {
  expect(retyped(textWith('m1', 'm1^'), name)).toBe(textWith(name));
});

test('a use of the name, and a copied line, change alone', () => {
  expect(retyped('server a\nkill a^', 'b')).toBe('server a\nkill b');
  expect(retyped('server a\nserver a^\nkill a', 'b')).toBe('server a\nserver b\nkill a');
});

test('while an input method composes, the other lines keep the name, and then they follow', () => {
  let state = EditorState.create({ doc: textWith('m1'), extensions: linkedNames });
  const from = textWith('m1').indexOf('m1 slots');
  let before = 'm1';
  for (const insert of ['', 'ㅅ', '서', '', 'seoul']) {
    ({ state } = state.update({
      changes: { from, to: from + before.length, insert },
      userEvent: 'input.type.compose',
    }));
    expect(state.doc.toString()).toBe(textWith(insert === 'seoul' ? insert : 'm1', insert));
    before = insert;
  }
});
