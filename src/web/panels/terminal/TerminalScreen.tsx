// One terminal's output and input line. It is ordinary DOM text, so it can be selected, copied and read by a
// screen reader.
import { memo, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react';
import type { ClipboardEvent, KeyboardEvent, Ref } from 'react';
import { withoutOutput } from '../../../engine/pasting.ts';
import type { TerminalTexts } from '../../../i18n/index.ts';
import type { CommandHelp } from '../../../runs/commandDocs/commandHelp.ts';
import type { Screen, ScreenLine } from '../../../runs/rediscli/index.ts';
import { toText } from '../../../runs/transcript/bytes.ts';
import { hintsOn, hintsOnShell } from '../../../runs/transcript/hints.ts';
import type { Hint } from '../../../runs/transcript/hints.ts';
import { useCatchingUp } from '../../ui/run/useCatchingUp.ts';
import { useWords } from '../../ui/words.tsx';
import {
  nextCompletion,
  emptyLine,
  argumentHint,
  lineWithText,
  pastedLines,
  recallHistory,
} from './lineEditor.ts';
import type { LineEditorState } from './lineEditor.ts';
import { keepPastedFiles } from './pastedFiles.ts';
import { useCommandHelp } from './screens.ts';
import { awaitsAnswer } from './windows.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './terminal.css?inline';

addStyles(styles);

const MAX_VISIBLE_LINES = 1000;

const readable = (bytes: string): string => toText(bytes) ?? bytes;

type LineProps = Pick<ScreenLine, 'prompt' | 'text'> & { readonly texts: TerminalTexts };

/** A link to a scenario. It opens in a new tab, so that the lab stays. */
function ScenarioLink({ address }: { readonly address: string }) {
  const { language } = useWords();
  return (
    <a href={`${address}&lang=${language}`} target="_blank" rel="noreferrer">
      {address}
    </a>
  );
}

const OutputLine = memo(function OutputLine({ prompt, text, texts }: LineProps) {
  const isHint = prompt === null && text.startsWith('hint: ');
  const address = isHint ? /\?scenario=[\w-]+$/.exec(text)?.[0] : undefined;
  const shown = prompt === null ? texts.printed(readable(text)) : readable(text);
  return (
    <div className="terminal-line" data-typed={prompt !== null} data-hint={isHint}>
      {prompt !== null && <span className="terminal-prompt">{prompt}</span>}
      {address === undefined ? shown : shown.replace(address, '')}
      {address !== undefined && <ScenarioLink address={address} />}
      {text === '' && prompt === null ? '\n' : ''}
    </div>
  );
});

/** The handle through which a parent controls the input line. */
export interface TerminalInputHandle {
  /** Replaces the typed text and focuses the input. Nothing is sent. */
  fill(text: string): void;
}

interface Props {
  readonly screen: Screen;
  /** The terminal's title in its accessible labels, such as the name of the connected process. */
  readonly name: string;
  /** Whether the user has just opened the terminal. The input then takes the focus. */
  readonly isNew: boolean;
  /** Whether the input line is left out. */
  readonly isReadOnly?: boolean;
  /** The placeholder of the input while the terminal is empty. */
  readonly placeholder?: string;
  readonly input?: Ref<TerminalInputHandle> | undefined;
  readonly texts: TerminalTexts;
  readonly playing: boolean;
  /**
   * The `key` (a growing number) of the last output line that Ctrl-L has cleared. Only later lines are shown.
   */
  readonly clearedTo: number;
  readonly clear: () => void;
  readonly type: (line: string) => void;
  readonly interrupt: () => void;
}

const sizeOf = (box: HTMLElement | null): string => `${box?.clientWidth} ${box?.clientHeight}`;

/**
 * Keeps the output scrolled to the bottom when `content` changes or the window is resized, unless the user
 * has scrolled up.
 */
function useStickToBottom(content: unknown) {
  const log = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  const size = useRef('');
  useLayoutEffect(() => {
    if (log.current && atEnd.current) log.current.scrollTop = log.current.scrollHeight;
  }, [content]);
  useEffect(() => {
    const { current } = log;
    const observer = new ResizeObserver(() => {
      size.current = sizeOf(current);
      if (current && atEnd.current) current.scrollTop = current.scrollHeight;
    });
    if (current) observer.observe(current);
    return () => observer.disconnect();
  }, []);
  const onScroll = () => {
    const { current } = log;
    if (sizeOf(current) !== size.current) return; // a resize has scrolled it, not the user
    if (current) atEnd.current = current.scrollHeight - current.scrollTop - current.clientHeight < 24;
  };
  return { log, onScroll };
}

/**
 * Scrolls the whole terminal window into view. The input moves down as the terminal fills, and could leave a
 * phone's screen.
 */
const scrollWindowIntoView = ({ currentTarget }: { readonly currentTarget: HTMLElement }): void =>
  currentTarget.closest('.terminal-window')?.scrollIntoView({ block: 'nearest' });

const hasSelection = (): boolean => (getSelection()?.toString() ?? '') !== '';

export function TerminalScreen(props: Props) {
  const { screen, name, texts, playing, clearedTo, isReadOnly = false } = props;
  const { prompt } = screen;
  const lines = screen.lines.filter(({ key }) => key > clearedTo).slice(-MAX_VISIBLE_LINES);
  const { log, onScroll } = useStickToBottom(`${lines.at(-1)?.key} ${prompt}`);
  const entry = useRef<HTMLLabelElement>(null);
  const [inputHint, setInputHint] = useState<Hint | null>(null);
  const [skipped, setSkipped] = useState(0);
  const isCatchingUp = useCatchingUp();
  const waitingText = playing ? texts.waiting : texts.waitingStill;
  const pausedText = playing ? '' : texts.still;
  const typeAll = (typed: readonly string[], skippedCount = 0): void => {
    setSkipped(skippedCount);
    const isShell = !/.> $/.test(prompt ?? '');
    const hintsFor = (line: string) =>
      (isShell || /^\s*(?:\$ |(?:redis|valkey)-cli )/.test(line) ? hintsOnShell : hintsOn)(line);
    setInputHint(typed.flatMap(hintsFor)[0] ?? null);
    for (const line of typed) props.type(line);
  };
  const heldText = screen.held && texts.held(screen.held.server, screen.held.waiting);
  const status =
    heldText ?? (inputHint ? texts.odd(inputHint) : awaitsAnswer(screen) ? waitingText : pausedText);
  return (
    <>
      {/* A click anywhere in a window focuses its input, unless text is being selected. */}
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions -- the line itself takes the keyboard */}
      <div
        className="terminal-window"
        ref={log}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- without an input, the keyboard needs it to scroll
        tabIndex={isReadOnly ? 0 : undefined}
        onScroll={onScroll}
        onClick={() => !hasSelection() && entry.current?.control?.focus()}
      >
        <div className="terminal-log" role="log" aria-label={texts.output(name)}>
          {lines.map(({ key, prompt: before, text }) => (
            <OutputLine key={key} prompt={before} text={text} texts={texts} />
          ))}
        </div>
        {!isReadOnly && (
          <label className="terminal-entry" ref={entry}>
            <span className="unseen">{texts.line(name)}</span>
            <span className="terminal-prompt">{prompt ?? ''}</span>
            <InputLine {...props} typeAll={typeAll} />
          </label>
        )}
      </div>
      <p className="terminal-status" role="status" data-quiet={heldText !== undefined}>
        {skipped > 0 && <span>{texts.skipped(skipped)} </span>}
        {isCatchingUp || isReadOnly ? '' : status}
      </p>
    </>
  );
}

/** Shows an inline hint after the typed text. */
const InlineHint = ({ text, after }: { readonly text: string; readonly after: string }) => (
  <span className="terminal-ghost" aria-hidden="true">
    <span>{text}</span>
    {after}
  </span>
);

type InputLineProps = Props & { readonly typeAll: (lines: readonly string[], skipped?: number) => void };

function useInputLine(isNew: boolean, input: Props['input']) {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // A window may open late, when the user's keys are already meant for the key field or the timeline.
    if (isNew && !document.activeElement?.matches('.key-field input, .strip')) field.current?.focus();
  }, [isNew]);
  const [line, setLine] = useState<LineEditorState>(emptyLine);
  useImperativeHandle(input, () => ({
    fill(text) {
      setLine(lineWithText(text));
      field.current?.focus();
    },
  }));
  return { field, line, setLine };
}

function InputLine({ screen, isNew, placeholder, input, typeAll, interrupt, clear }: InputLineProps) {
  const { field, line, setLine } = useInputLine(isNew, input);
  const help = useCommandHelp(screen.prompt);
  const thenClearLine = (handler: () => void) => () => {
    handler();
    setLine(emptyLine);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.nativeEvent.isComposing) return;
    const history = screen.typed.map(readable);
    const enter = thenClearLine(() => typeAll([line.text]));
    const stop = thenClearLine(interrupt);
    const handler = handlerForKey(event, {
      line,
      prompt: screen.prompt,
      help,
      history,
      set: setLine,
      enter,
      stop,
      clear,
    });
    if (!handler) return;
    event.preventDefault();
    handler();
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const { selectionStart: from, selectionEnd: to } = event.currentTarget;
    const block = pastedLines(line.text, { from, to }, event.clipboardData.getData('text'));
    if (block.length < 2) return;
    event.preventDefault();
    const { lines, skipped, files } = withoutOutput(block);
    keepPastedFiles(screen.name, files);
    typeAll(lines.slice(0, -1), skipped);
    setLine(lineWithText(lines.at(-1) ?? ''));
  };
  return (
    <span className="terminal-field">
      <input
        ref={field}
        className="bare"
        value={line.text}
        onChange={(event) => setLine(lineWithText(event.target.value))}
        onFocus={scrollWindowIntoView}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
        placeholder={screen.lines.length === 0 ? placeholder : undefined}
        aria-describedby={placeholder === undefined ? 'terminal-keys' : undefined}
      />
      <InlineHint text={line.text} after={screen.hints ? argumentHint(line, help, screen.prompt) : ''} />
    </span>
  );
}

interface KeyContext {
  readonly line: LineEditorState;
  readonly prompt: string | null;
  readonly help: CommandHelp;
  readonly history: readonly string[];
  readonly set: (line: LineEditorState) => void;
  readonly enter: () => void;
  readonly stop: () => void;
  readonly clear: () => void;
}

/** Returns the terminal's handler for a key press, or null to leave the key to the browser. */
function handlerForKey(
  event: KeyboardEvent,
  { line, prompt, help, history, set, enter, stop, clear }: KeyContext,
): (() => void) | null {
  const { key, ctrlKey, shiftKey, altKey, metaKey } = event;
  if (altKey || metaKey) return null;
  if (ctrlKey) {
    if (key === 'c' && !hasSelection()) return stop;
    return key === 'l' ? clear : null;
  }
  switch (key) {
    case 'Enter':
      return enter;
    case 'ArrowUp':
    case 'ArrowDown':
      return () => set(recallHistory(line, history, key === 'ArrowUp'));
    case 'Tab': {
      const completed =
        shiftKey || prompt === '> ' ? null : nextCompletion(line, prompt === '$ ' ? 'shell' : help);
      return completed && (() => set(completed));
    }
    case 'Escape':
      return () => set(line.completion ? lineWithText(line.completion.all.at(-1) ?? '') : emptyLine);
    default:
      return null;
  }
}
