// The text field below the stage. It takes a command or a bare key, follows that key, and shows the reply.
import { continueInTerminal, fieldTransaction } from '../../store/terminalRequest';
import { useEffect, useState } from 'react';
import type { FormEvent, MouseEvent } from 'react';
import { fieldFeedback } from '../../../story/key/reply';
import { keyText } from '../../../story/key/text';
import {
  draftKeysOf,
  draftCommandInfoQuery,
  commandInfoQuery,
  isReportLine,
  parseFieldInput,
} from '../../../story/key/fieldInput';
import type { FieldInput } from '../../../story/key/fieldInput';
import { controls, front, useStore } from '../../store';
import { reportUnsentLine } from '../../store/unsentLine';
import { useWords } from '../../ui/words';

/** The largest number of characters in the key field, since the followed key has to fit into a URL. */
const MAX_LINE_LENGTH = 1000;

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
  readonly typed: FieldInput;
}

export function KeyField({ hasTerminal = false }: { readonly hasTerminal?: boolean }) {
  const words = useWords();
  const { field: texts } = words.key;
  const [line, setLine] = useState('');
  const [submitted, setSubmitted] = useState<SubmittedLine | null>(null);
  const followed = useStore((state) => state.followed);
  const notes = useStore((state) => state.notes);
  const playing = useStore((state) => state.playing);
  const reply = submitted && fieldFeedback(submitted.typed, notes, words, !playing);
  useDraftPins(line);

  async function submit(event: FormEvent): Promise<void> {
    event.preventDefault();
    const answer = await controls.query(front, commandInfoQuery(line));
    if (!answer) return;
    const typed = redirectIfInTransaction(parseFieldInput(line, answer));
    setSubmitted({ line, typed });
    if (typed.type === 'quotes' || typed.type === 'curlyQuotes') return reportUnsentLine(typed.type);
    const isReport = typed.type === 'command' && isReportLine(line);
    if (hasTerminal && (isReport || typed.type === 'needsTerminal')) {
      setSubmitted(null);
      continueInTerminal({ line });
    } else if (typed.type === 'key')
      controls.readKey(typed.key, (argv) =>
        setSubmitted((now) =>
          now?.typed === typed ? { line, typed: { ...typed, type: 'command', argv } } : now,
        ),
      );
    else if (typed.type === 'command') followAndSend(typed);
    else return;
    setLine((now) => (now.startsWith(line) ? now.slice(line.length) : now)); // keep what was typed meanwhile
  }

  const keyName = followed === null ? null : keyText(followed);
  return (
    <form className="key-field" onSubmit={(event) => void submit(event)}>
      <div className="key-input">
        <input
          aria-label={texts.name}
          placeholder={keyName === null ? texts.hint : texts.following(keyName)}
          value={line}
          maxLength={MAX_LINE_LENGTH}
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

function followAndSend({ key, argv }: Extract<FieldInput, { readonly type: 'command' }>): void {
  if (key !== null) controls.followKey(key);
  controls.sendKeyFieldCommand(argv);
}

/**
 * Redirects a command to the terminal while a MULTI that was typed in this field is open, because it has to
 * be queued on that connection.
 */
function redirectIfInTransaction(typed: FieldInput): FieldInput {
  return typed.type === 'command' && fieldTransaction(controls.pastActions(front)) === 'multi'
    ? { type: 'needsTerminal', command: 'MULTI' }
    : typed;
}
