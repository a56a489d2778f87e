// The editor's text field: CodeMirror with syntax highlighting, autocompletion and diagnostics. It lives in a
// shadow root, where its styles are constructed style sheets, which the Content Security Policy allows.
// Boundary: completion.ts computes the suggestions. This file only shows them.
import { acceptCompletion, autocompletion, startCompletion } from '@codemirror/autocomplete';
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { setDiagnostics } from '@codemirror/lint';
import { EditorState } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  MatchDecorator,
  ViewPlugin,
  highlightActiveLine,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view';
import type { ViewUpdate } from '@codemirror/view';
import type { EditorTexts } from '../../../i18n/texts/pages/editor.ts';
import { isStatement } from '../../../runs/transcript/parse.ts';
import { suggestCompletions } from './completion.ts';
import type { LineContext, Suggestion } from './completion.ts';
import type { EditKind } from './draftStorage.ts';
import { classifyEdit, tidyPasted } from './edits.ts';
import { linkedNames } from './linkedNames.ts';
import { theme } from './theme.ts';

export interface Cursor {
  /** The line number, counted from 1. */
  readonly line: number;
  /** The column, counted from 0. */
  readonly column: number;
  readonly text: string;
  /** Whether no statement comes before this line. */
  readonly isFirst: boolean;
}

export interface EditorProblem {
  readonly severity: 'error' | 'warning';
  /** The number of the problem's line, counted from 1. */
  readonly line: number;
  /** The problem's column, counted from 1. */
  readonly column: number;
  readonly message: string;
}

export interface TextFieldOptions {
  readonly text: string;
  readonly texts: EditorTexts;
  readonly world: () => Omit<LineContext, 'isFirst'>;
  readonly onText: (text: string, edit: EditKind) => void;
  readonly onTidied: () => void;
  readonly onCursor: (cursor: Cursor) => void;
  /**
   * Offers pasted text to the caller. Returns true if the caller has handled it, so that it is not inserted.
   */
  readonly onPaste: (text: string) => boolean;
}

export interface TextField {
  underline(problems: readonly EditorProblem[]): void;
  /** Moves the cursor to a line and a column, both counted from 1. The default is the end of the line. */
  goTo(line: number, column?: number): void;
  /** Replaces each line with the result of `rewrite`, as one edit that can be undone. */
  rewriteLines(rewrite: (line: string) => string): void;
  focus(): void;
  destroy(): void;
}

function cursorIn(doc: Text, position: number): Cursor {
  const { number, from, text } = doc.lineAt(position);
  let first = 1;
  while (first < number && !isStatement(doc.line(first).text)) first++;
  return { line: number, column: position - from, text, isFirst: first === number };
}

/** Matches the tokens that are highlighted: a comment, a quoted string, and the first word of a line. */
const tokenMatcher = new MatchDecorator({
  regexp: /(^\s*#.*)|("(?:\\.|[^"\\])*")|^\s*[\w$>-]+/g,
  decoration: ([, comment, quoted]) =>
    Decoration.mark({ class: comment ? 'comment' : quoted ? 'quoted' : 'verb' }),
});

const syntaxColours = ViewPlugin.define(
  (view) => ({
    marks: tokenMatcher.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = tokenMatcher.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

const completionOf = ({ label, detail, meaning, needsArgument }: Suggestion): Completion => ({
  label,
  detail,
  info: meaning,
  apply(view, _, from, to) {
    const insert = needsArgument ? `${label} ` : label;
    view.dispatch({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
      userEvent: 'input.complete',
    });
    if (needsArgument || label.endsWith('=')) startCompletion(view);
  },
});

function complete(
  { state, pos, explicit }: CompletionContext,
  options: TextFieldOptions,
): CompletionResult | null {
  const { text, column, isFirst } = cursorIn(state.doc, pos);
  const lineContext = { isFirst, ...options.world() };
  const { typed, suggestions } = suggestCompletions(text.slice(0, column), lineContext, options.texts.syntax);
  // The list stays closed if the line may be complete, so that Enter begins a new line.
  const isComplete = typed === '' || suggestions.some(({ label }) => label === typed);
  if (!explicit && (isComplete || /^\S/.test(text.slice(column)))) return null;
  const update: CompletionResult['update'] = (_, __, ___, next) => complete(next, options); // synchronous, so that a quick Enter sees it
  return { from: pos - typed.length, options: suggestions.map(completionOf), filter: false, update };
}

/** Returns the range to underline: the word at an error's column, or else the whole line. */
function underlineRangeOf(
  doc: Text,
  { severity, line, column }: EditorProblem,
): { from: number; to: number } {
  const { from, to, text } = doc.line(Math.min(Math.max(1, line), doc.lines));
  const length = /^\S+/.exec(text.slice(column - 1))?.[0].length;
  return severity === 'error' && length
    ? { from: from + column - 1, to: from + column - 1 + length }
    : { from, to };
}

/**
 * Replaces a non-empty selection with typed text, and returns whether there was one. Chrome's own replacement
 * would add an inline style, which the Content Security Policy refuses.
 */
function replaceSelection(view: EditorView, text: string): boolean {
  if (view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}

/**
 * Handles a paste: passes the text to `onPaste`, or inserts it tidied. Returns false if CodeMirror should
 * insert it unchanged.
 */
function handlePaste(view: EditorView, text: string, { onPaste, onTidied }: TextFieldOptions): boolean {
  if (onPaste(text)) return true;
  const tidied = tidyPasted(text, view.state);
  if (tidied === text) return false;
  view.dispatch(view.state.replaceSelection(tidied), { userEvent: 'input.paste', scrollIntoView: true });
  onTidied();
  return true;
}

const extensionsOf = (options: TextFieldOptions) => [
  theme,
  syntaxColours,
  linkedNames,
  history(),
  lineNumbers(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  highlightSpecialChars(),
  placeholder('cluster masters=3 replicas=1'),
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({ 'aria-label': options.texts.transcript }),
  EditorState.phrases.of({ Completions: options.texts.completions }),
  autocompletion({ override: [(context) => complete(context, options)], icons: false, interactionDelay: 0 }),
  keymap.of([{ key: 'Tab', run: acceptCompletion }, ...defaultKeymap, ...historyKeymap]),
  EditorView.domEventHandlers({
    beforeinput: ({ inputType, data }, view) =>
      inputType === 'insertText' && data !== null && replaceSelection(view, data),
    compositionstart: (_, view) => void replaceSelection(view, ''),
    paste: ({ clipboardData }, view) =>
      handlePaste(view, clipboardData?.getData('text/plain') ?? '', options),
    drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length), // the page opens a file
  }),
  EditorView.updateListener.of(({ state, docChanged, selectionSet, transactions }) => {
    for (const each of transactions)
      if (each.docChanged) options.onText(each.newDoc.toString(), classifyEdit(each));
    if (docChanged || selectionSet) options.onCursor(cursorIn(state.doc, state.selection.main.head));
  }),
];

export function createTextField(host: HTMLElement, options: TextFieldOptions): TextField {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const view = new EditorView({ root, parent: root, doc: options.text, extensions: extensionsOf(options) });
  return {
    underline(problems) {
      const { state } = view;
      view.dispatch(
        setDiagnostics(
          state,
          problems.map((each) => ({ ...each, ...underlineRangeOf(state.doc, each) })),
        ),
      );
    },
    goTo(line, column = Infinity) {
      const { from, to } = view.state.doc.line(Math.min(line, view.state.doc.lines));
      view.dispatch({ selection: { anchor: Math.min(to, from + column - 1) } });
      // This scrolls by hand, because CodeMirror's scrollIntoView would scroll the page too.
      const { top, bottom } = view.lineBlockAt(from);
      const { scrollDOM } = view;
      const lowest = bottom + 2 * view.documentPadding.top - scrollDOM.clientHeight;
      scrollDOM.scrollTop = Math.min(top, Math.max(lowest, scrollDOM.scrollTop));
    },
    rewriteLines(rewrite) {
      const { doc } = view.state;
      const changes = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1)).flatMap(
        ({ from, to, text }) => (rewrite(text) === text ? [] : { from, to, insert: rewrite(text) }),
      );
      view.dispatch({ changes });
    },
    focus: () => view.focus(),
    destroy: () => view.destroy(),
  };
}
