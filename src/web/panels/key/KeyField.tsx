// The text field below the stage. It takes a command or a bare key, and follows that key.
// Boundary: Answer.tsx shows the reply, and panels/find the list of what else a line may mean.
import { Search, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { ComponentType, FormEvent, KeyboardEvent, MouseEvent, RefObject } from 'react';
import { keyText } from '../../../story/commands/text.ts';
import { draftKeysOf, draftCommandInfoQuery, parseFieldInput } from '../../../story/commands/fieldInput.ts';
import type { FieldInput } from '../../../story/commands/fieldInput.ts';
import { controls, front, useStore } from '../../store/index.ts';
import { useStageClearings } from '../../store/page/clearStage.ts';
import { reportUnsentLine } from '../../store/actions/unsentLine.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { useWords } from '../../ui/words.tsx';
import { FieldWaits, cancelOnEscape, useAwaitsPush } from './FieldWaits.tsx';
import { focusField } from './focusField.ts';

const OpenTerminalButton = lazyComponent(
  () => import('./OpenTerminalButton.tsx').then((module) => module.OpenTerminalButton),
  null,
);

/** The button that stops following the key. */
function StopFollowingButton({ name, onStop }: { readonly name: string; readonly onStop: () => void }) {
  function stop(event: MouseEvent<HTMLButtonElement>): void {
    focusField(event);
    controls.followKey(null);
    onStop();
  }
  return <IconButton icon={X} name={name} onClick={stop} />;
}

/**
 * Marks the keys of the line that is being typed on the stage. The old pins stay until the engine has parsed
 * the new line, so that they move instead of blinking.
 */
function useDraftPins(line: string): void {
  useEffect(() => {
    if (line === '') return controls.setDraftKeys([]);
    let isLatest = true;
    void controls
      .query(front, draftCommandInfoQuery(line))
      .then((answer) => isLatest && controls.setDraftKeys(answer ? draftKeysOf(line, answer) : []));
    return () => void (isLatest = false);
  }, [line]);
  useEffect(() => () => controls.setDraftKeys([]), []);
}

/** Drops the line and the last command when a topic or a lesson begins. */
function useOnStageCleared(setLine: (line: string) => void, setSubmitted: (line: null) => void): void {
  useEffect(
    () =>
      useStageClearings.subscribe(() => {
        setLine('');
        setSubmitted(null);
      }),
    [setLine, setSubmitted],
  );
}

/** Returns the name of the followed key, and the text of the empty field. */
function usePlaceholder(finds: boolean) {
  const { field: texts } = useWords().key;
  const keyName = useStore(({ followed }) => (followed === null ? null : keyText(followed)));
  const hint = keyName === null ? texts[finds ? 'findHint' : 'hint'] : texts.following(keyName);
  return { keyName, placeholder: useAwaitsPush() ? texts.blockedHint : hint };
}

/** The list sets the attributes that change. */
const combobox = { role: 'combobox', 'aria-autocomplete': 'list', 'aria-expanded': false } as const;

const noTypingAids = { autoCapitalize: 'off', autoComplete: 'off', autoCorrect: 'off', spellCheck: false };

/** The last line that the user sent, as text and parsed. */
interface SubmittedLine {
  readonly line: string;
  /** Null until the worker has taken the line. */
  readonly typed: FieldInput | null;
}

/** Holds the line that is being typed and the last one that was sent. */
function useLine() {
  const [line, setLine] = useState('');
  const [submitted, setSubmitted] = useState<SubmittedLine | null>(null);
  useOnStageCleared(setLine, setSubmitted);

  function sendLine(server?: string): void {
    const typed = parseFieldInput(line);
    if (typed.type === 'nothing') return;
    setSubmitted({ line, typed });
    if (typed.type !== 'key' && typed.type !== 'command') return reportUnsentLine({ line, typed });
    reportUnsentLine(null);
    const sending = { line, typed: null };
    setSubmitted(sending);
    void send(typed, server).then((sent) =>
      setSubmitted((now) => (now === sending ? { line, typed: sent } : now)),
    );
    setLine('');
  }
  return { line, setLine, submitted, setSubmitted, sendLine };
}

/** The line of the field, for a list that offers other things to do with it. */
export interface FieldLine {
  readonly line: string;
  readonly input: RefObject<HTMLInputElement | null>;
  /** Sends the line as Enter does without a list, or to one server alone. */
  readonly send: (server?: string) => void;
  readonly clear: () => void;
}

interface Props {
  readonly hasTerminal?: boolean;
  /** A list above the field. It may take the input's keys and the form's submit event before the field does. */
  readonly List?: ComponentType<FieldLine> | undefined;
}

export function KeyField({ hasTerminal = false, List }: Props) {
  const { field: texts } = useWords().key;
  const { line, setLine, submitted, setSubmitted, sendLine } = useLine();
  const { keyName, placeholder } = usePlaceholder(List !== undefined);
  const input = useRef<HTMLInputElement>(null);
  const [isUsed, setUsed] = useState(false);
  useDraftPins(line);

  function submit(event: FormEvent): void {
    if (!event.defaultPrevented) sendLine();
    event.preventDefault();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Enter' && event.nativeEvent.isComposing) event.preventDefault(); // it only ends the syllable
    if (event.key === 'ArrowUp' && line === '' && submitted) {
      event.preventDefault(); // the key would then move the caret to the start
      setLine(submitted.line);
    }
    cancelOnEscape(event);
  }

  function onTerminalOpened(): void {
    if (line === submitted?.line) setLine('');
    setSubmitted(null);
    reportUnsentLine(null);
  }

  return (
    <form className="key-field" onSubmit={submit}>
      <div className="key-input">
        {List && (isUsed || line) && <List {...{ line, input }} send={sendLine} clear={() => setLine('')} />}
        {List && <Search />}
        <input
          ref={input}
          aria-label={texts.name}
          placeholder={placeholder}
          value={line}
          {...noTypingAids}
          {...(List && combobox)}
          onFocus={() => setUsed(true)}
          enterKeyHint="send"
          onChange={(event) => setLine(event.target.value)}
          onKeyDown={onKeyDown}
        />
        {keyName !== null && (
          <StopFollowingButton name={texts.stop(keyName)} onStop={() => setSubmitted(null)} />
        )}
      </div>
      <FieldWaits />
      {hasTerminal && submitted?.typed && (
        <OpenTerminalButton line={submitted.line} typed={submitted.typed} onOpen={onTerminalOpened} />
      )}
    </form>
  );
}

/** Sends a command or the read of a key, and follows that key. Resolves with the command that has run, if any. */
async function send(
  typed: Extract<FieldInput, { readonly type: 'key' | 'command' }>,
  server?: string,
): Promise<FieldInput> {
  if (typed.type === 'command') void controls.followKeyOfCommand(typed.argv);
  const result = await (typed.type === 'key'
    ? controls.readKey(typed.key)
    : controls.sendKeyFieldCommands([typed.argv], { server }));
  return result.refusal === null && result.action.type === 'command'
    ? { type: 'command', argv: result.action.argv }
    : { type: 'nothing' };
}
