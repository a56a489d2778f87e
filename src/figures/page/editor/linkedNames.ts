// A CodeMirror extension for linked editing: typing in the name of a `server` line renames that server in the
// whole text.
// Boundary: the occurrences are found when typing begins. So if the name briefly equals another word, that
// word is not renamed.
import { ChangeSet, EditorState, StateEffect, StateField } from '@codemirror/state';
import type { ChangeDesc, Extension, Text, Transaction } from '@codemirror/state';
import { usesInLine } from './serverUses.ts';

interface Range {
  readonly from: number;
  readonly to: number;
}

interface LinkedName {
  readonly name: Range;
  readonly others: readonly Range[];
  /**
   * The server's name when typing began. Its other occurrences show it while the typed text is not a valid
   * name.
   */
  readonly original: string;
}

const NAME = /^[\w.-]+$/;
const DECLARATION = /^(\s*server\s+)([\w.-]+)/;

/**
 * Finds the server that the line at `position` declares, with all its uses. Returns null if there is none.
 */
function findLinkedName(doc: Text, position: number): LinkedName | null {
  const line = doc.lineAt(position);
  const [, before, word] = DECLARATION.exec(line.text) ?? [];
  if (before === undefined || word === undefined) return null;
  const name = { from: line.from + before.length, to: line.from + before.length + word.length };
  const others: Range[] = [];
  for (let number = 1; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    if (number === line.number) continue;
    if (DECLARATION.exec(text)?.[2] === word) return null; // a copied line gets a name of its own
    for (const index of usesInLine(word, text))
      others.push({ from: from + index, to: from + index + word.length });
  }
  return { name, others, original: word };
}

const mapRange = ({ from, to }: Range, changes: ChangeDesc): Range => ({
  from: changes.mapPos(from, -1),
  to: changes.mapPos(to, 1),
});

const setLinkedName = StateEffect.define<LinkedName>();

/** The editor state of the rename in progress. Any other change of the text clears it. */
const linkedNameField = StateField.define<LinkedName | null>({
  create: () => null,
  update: (value, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setLinkedName))?.value ?? (docChanged ? null : value),
});

/** Extends a transaction that edits a server's name, so that it edits all uses of the name too. */
function mirrorRename(transaction: Transaction) {
  const { changes, startState, newDoc } = transaction;
  const changed: Range[] = [];
  changes.iterChangedRanges((from, to) => changed.push({ from, to }));
  const [edit] = changed;
  if (!edit || changed.length > 1 || !['input', 'delete'].some((event) => transaction.isUserEvent(event)))
    return transaction;
  const containsEdit = (link: LinkedName | null): link is LinkedName =>
    link !== null && edit.from >= link.name.from && edit.to <= link.name.to;
  const link = [startState.field(linkedNameField), findLinkedName(startState.doc, edit.from)].find(
    containsEdit,
  );
  if (!link) return transaction;
  const name = mapRange(link.name, changes);
  const typed = newDoc.sliceString(name.from, name.to);
  if (/\s/.test(typed)) return transaction;
  const insert = NAME.test(typed) ? typed : link.original;
  const others = link.others.map((range) => mapRange(range, changes));
  const mirrored = ChangeSet.of(
    others
      .filter(({ from, to }) => newDoc.sliceString(from, to) !== insert)
      .map((range) => ({ ...range, insert })),
    newDoc.length,
  );
  const next = {
    ...link,
    name: mapRange(name, mirrored),
    others: others.map((range) => mapRange(range, mirrored)),
  };
  return [transaction, { changes: mirrored, effects: setLinkedName.of(next), sequential: true }];
}

export const linkedNames: Extension = [linkedNameField, EditorState.transactionFilter.of(mirrorRename)];
