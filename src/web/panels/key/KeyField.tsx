// The text field below the stage. It takes a command or a bare key, follows that key, and shows the reply.
import { continueInTerminal, fieldTransaction } from '../../store/actions/terminalRequest';
import { useEffect, useState } from 'react';
import type { FormEvent, MouseEvent } from 'react';
import { fieldFeedback } from '../../../story/commands/reply';
import { keyText } from '../../../story/commands/text';
import {
  draftKeysOf,
  draftCommandInfoQuery,
  isReportLine,
  parseFieldInput,
} from '../../../story/commands/fieldInput';
import type { FieldInput } from '../../../story/commands/fieldInput';
import { controls, front, useStore } from '../../store';
import { reportUnsentLine } from '../../store/actions/unsentLine';
import { useWords } from '../../ui/words';

/**
 * The × button that stops following the key. It disappears when pressed, so it moves the focus to the field,
 * unless that would open a phone's keyboard.
 */
function StopFollowingButton({ name, onStop }: { readonly name: string; readonly onStop: () => void }) {
  function stop({ currentTarget }: MouseEvent<HTMLButtonElement>): void {
    if (!matchMedia('(pointer: coarse)').matches) currentTarget.form?.querySelector('input')?.focus();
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

const noTypingAids = { autoCapitalize: 'off', autoComplete: 'off', autoCorrect: 'off', spellCheck: false };

/** The last line that the user sent, as text and parsed. */
interface SubmittedLine {
  readonly line: string;
  /** Null until the worker has taken the line. */
  readonly typed: FieldInput | null;
}

export function KeyField({ hasTerminal = false }: { readonly hasTerminal?: boolean }) {
  const words = useWords();
  const { field: texts } = words.key;
  const [line, setLine] = useState('');
  const [submitted, setSubmitted] = useState<SubmittedLine | null>(null);
  const followed = useStore((state) => state.followed);
  const notes = useStore((state) => state.notes);
  const playing = useStore((state) => state.playing);
  const reply =
    submitted &&
    (submitted.typed
      ? fieldFeedback(submitted.typed, notes, words, !playing)
      : { text: texts.waiting, isError: false, isValue: false });
  useDraftPins(line);

  function submit(event: FormEvent): void {
    event.preventDefault();
    const typed = redirectIfInTransaction(parseFieldInput(line));
    if (typed.type === 'nothing') return;
    const isForTerminal = typed.type === 'needsTerminal' || (typed.type === 'command' && isReportLine(line));
    setSubmitted({ line, typed });
    if (typed.type === 'quotes' || typed.type === 'curlyQuotes') return reportUnsentLine(typed.type);
    if (hasTerminal && isForTerminal && continueInTerminal(line)) setSubmitted(null);
    else if (typed.type === 'key' || typed.type === 'command') {
      const sending = { line, typed: null };
      setSubmitted(sending);
      void send(typed).then((sent) => setSubmitted((now) => (now === sending ? { line, typed: sent } : now)));
    } else return;
    setLine('');
  }

  const keyName = followed === null ? null : keyText(followed);
  return (
    <form className="key-field" onSubmit={submit}>
      <div className="key-input">
        <input
          aria-label={texts.name}
          placeholder={keyName === null ? texts.hint : texts.following(keyName)}
          value={line}
          {...noTypingAids}
          enterKeyHint="send"
          onChange={(event) => setLine(event.target.value)}
          onKeyDown={({ key }) => key === 'ArrowUp' && line === '' && submitted && setLine(submitted.line)}
        />
        {keyName !== null && (
          <StopFollowingButton name={texts.stop(keyName)} onStop={() => setSubmitted(null)} />
        )}
      </div>
      <p className="key-reply" aria-live="polite" data-error={reply?.isError} data-value={reply?.isValue}>
        {reply?.text}
      </p>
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

/**
 * Redirects a command to the terminal while a MULTI that was typed in this field is open, because it has to
 * be queued on that connection.
 */
function redirectIfInTransaction(typed: FieldInput): FieldInput {
  return typed.type === 'command' && fieldTransaction() === 'multi'
    ? { type: 'needsTerminal', command: 'MULTI' }
    : typed;
}
