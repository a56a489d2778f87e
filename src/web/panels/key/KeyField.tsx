// The text field below the stage. It takes a command or a bare key, and follows that key.
// Boundary: Answer.tsx shows the reply.
import { useEffect, useState } from 'react';
import type { FormEvent, KeyboardEvent, MouseEvent } from 'react';
import { keyText } from '../../../story/commands/text.ts';
import { draftKeysOf, draftCommandInfoQuery, parseFieldInput } from '../../../story/commands/fieldInput.ts';
import type { FieldInput } from '../../../story/commands/fieldInput.ts';
import { controls, front, useStore } from '../../store/index.ts';
import { useStageClearings } from '../../store/page/clearStage.ts';
import { reportUnsentLine } from '../../store/actions/unsentLine.ts';
import { useWords } from '../../ui/words.tsx';
import { FieldWaits, cancelOnEscape, useAwaitsPush } from './FieldWaits.tsx';
import { focusField } from './focusField.ts';
import { OpenTerminalButton } from './OpenTerminalButton.tsx';

/** The × button that stops following the key. */
function StopFollowingButton({ name, onStop }: { readonly name: string; readonly onStop: () => void }) {
  function stop(event: MouseEvent<HTMLButtonElement>): void {
    focusField(event);
    controls.followKey(null);
    onStop();
  }
  return (
    <button type="button" className="quiet" aria-label={name} onClick={stop}>
      ×
    </button>
  );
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
function usePlaceholder() {
  const { field: texts } = useWords().key;
  const keyName = useStore(({ followed }) => (followed === null ? null : keyText(followed)));
  const hint = keyName === null ? texts.hint : texts.following(keyName);
  return { keyName, placeholder: useAwaitsPush() ? texts.blockedHint : hint };
}

const noTypingAids = { autoCapitalize: 'off', autoComplete: 'off', autoCorrect: 'off', spellCheck: false };

/** The last line that the user sent, as text and parsed. */
interface SubmittedLine {
  readonly line: string;
  /** Null until the worker has taken the line. */
  readonly typed: FieldInput | null;
}

export function KeyField({ hasTerminal = false }: { readonly hasTerminal?: boolean }) {
  const { field: texts } = useWords().key;
  const [line, setLine] = useState('');
  const [submitted, setSubmitted] = useState<SubmittedLine | null>(null);
  const { keyName, placeholder } = usePlaceholder();
  useDraftPins(line);
  useOnStageCleared(setLine, setSubmitted);

  function submit(event: FormEvent): void {
    event.preventDefault();
    const typed = parseFieldInput(line);
    if (typed.type === 'nothing') return;
    setSubmitted({ line, typed });
    if (typed.type !== 'key' && typed.type !== 'command') return reportUnsentLine({ line, typed });
    reportUnsentLine(null);
    const sending = { line, typed: null };
    setSubmitted(sending);
    void send(typed).then((sent) => setSubmitted((now) => (now === sending ? { line, typed: sent } : now)));
    setLine('');
  }

  function onKeyDown(event: KeyboardEvent): void {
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
        <input
          aria-label={texts.name}
          placeholder={placeholder}
          value={line}
          {...noTypingAids}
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
async function send(typed: Extract<FieldInput, { readonly type: 'key' | 'command' }>): Promise<FieldInput> {
  if (typed.type === 'command') void controls.followKeyOfCommand(typed.argv);
  const result = await (typed.type === 'key'
    ? controls.readKey(typed.key)
    : controls.sendKeyFieldCommands([typed.argv]));
  return result.refusal === null && result.action.type === 'command'
    ? { type: 'command', argv: result.action.argv }
    : { type: 'nothing' };
}
