// The field for the text that one's own servers print. What cannot be read stays there, with the reason.
import { useState } from 'react';
import type { FormEvent } from 'react';
import type { YoursTexts } from '../../../i18n';
import { read, useYours } from '../../store/yours';
import { isNotText, readText } from '../../../runs/transcript';
import { example } from './example';

/** A browser needs many seconds to lay out a field with more. Then only the beginning is shown, and all of it is read. */
const MOST_SHOWN = 300_000;
const BEGINNING = 2000;

interface Field {
  readonly text: string;
  /** What the field shows. */
  readonly shown: string;
}

const fieldOf = (text: string): Field => ({
  text,
  shown: text.length > MOST_SHOWN ? `${text.slice(0, BEGINNING)}…` : text,
});

interface Props {
  readonly texts: YoursTexts;
  readonly done: () => void;
}

export function Paste({ texts, done }: Props) {
  const before = useYours(({ text }) => text);
  const refusal = useYours((state) => state.refusal);
  const [{ text, shown }, setText] = useState(() => fieldOf(before));
  const show = (wanted: string) => {
    setText(fieldOf(wanted));
    if (read(wanted)) done();
  };
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    show(text);
  };
  const open = async (file: File | undefined) => {
    if (!file) return;
    const found = readText(new Uint8Array(await file.arrayBuffer()));
    show(isNotText(found) ? '' : found);
  };
  return (
    <form className="yours-paste" onSubmit={submit}>
      <p>{texts.lead}</p>
      <label className="field">
        {texts.field}
        <textarea
          value={shown}
          spellCheck={false}
          autoComplete="off"
          aria-describedby="yours-understood"
          placeholder={example.split('\n', 2).join('\n')}
          onChange={(event) => setText(fieldOf(event.target.value))}
          onPaste={(event) => {
            const pasted = event.clipboardData.getData('text');
            if (pasted.length <= MOST_SHOWN) return;
            event.preventDefault(); // before the browser lays it out
            show(pasted);
          }}
        />
      </label>
      <p id="yours-understood" className="muted yours-small">
        {texts.understood}
      </p>
      {refusal && (
        <p className="refused" role="alert">
          {'field' in refusal ? texts.wrongWorld(refusal.value, refusal.allowed) : texts.nothing(refusal)}
        </p>
      )}
      <div className="yours-buttons">
        <button type="submit" className="primary" disabled={text.trim() === ''}>
          {texts.read}
        </button>
        <button type="button" onClick={() => show(example)}>
          {texts.example}
        </button>
        <label className="yours-file">
          <input type="file" className="unseen" onChange={(event) => void open(event.target.files?.[0])} />
          {texts.file}
        </label>
      </div>
    </form>
  );
}
