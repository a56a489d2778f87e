// The form in which users paste the output of their servers, or add more. Text that cannot be parsed stays in
// the field, with the reason.
import { useState } from 'react';
import type { FormEvent } from 'react';
import type { NoModel } from '../../../audit/verdict';
import { isLog } from '../../../audit/read';
import type { NoTopology } from '../../../audit/read';
import type { YoursTexts } from '../../../audit/texts/yours';
import { add, paste, read, takeLogs } from './controls';
import { useYours } from './state';
import { Commands } from './Commands';
import { example } from './example';

/**
 * The longest text that the field shows in full, since a browser needs many seconds to lay out more. Of a
 * longer one it shows only the beginning, but all of it is parsed.
 */
const MOST_SHOWN = 300_000;
const BEGINNING = 2000;

interface Field {
  readonly text: string;
  /** The text that the field shows, which may be truncated. */
  readonly shown: string;
}

const fieldOf = (text: string): Field => ({
  text,
  shown: text.length > MOST_SHOWN ? `${text.slice(0, BEGINNING)}…` : text,
});

interface Props {
  readonly texts: YoursTexts;
  /** Whether the text is added to the earlier one instead of replacing it. */
  readonly isMore: boolean;
}

interface ButtonsProps extends Props {
  readonly isEmpty: boolean;
  readonly submitText: (text: string) => void;
}

function Buttons({ texts, isMore, isEmpty, submitText }: ButtonsProps) {
  const isRead = useYours(({ audit, logs }) => audit !== null || logs !== null);
  const open = async (files: readonly File[]) => {
    if (files.length > 0) await takeLogs(files, submitText);
  };
  return (
    <div className="yours-buttons">
      <button type="submit" className="primary" disabled={isEmpty}>
        {isMore ? texts.add : texts.read}
      </button>
      {!isMore && (
        <button type="button" onClick={() => submitText(example)}>
          {texts.example}
        </button>
      )}
      <label className="yours-file">
        <input
          type="file"
          multiple
          className="unseen"
          onChange={(event) => void open([...(event.target.files ?? [])])}
        />
        {texts.file}
      </label>
      {isRead && (
        <button type="button" className="quiet" onClick={() => paste(null)}>
          {texts.cancel}
        </button>
      )}
    </div>
  );
}

export function Paste({ texts, isMore }: Props) {
  const before = useYours(({ text }) => text);
  const refused = useYours(({ refusal }) => refusal);
  const [{ text, shown }, setText] = useState(() => fieldOf(isMore ? '' : (refused?.text ?? before)));
  const submitOutput = (input: string) => {
    setText(fieldOf(input));
    (isMore ? add : read)(input);
  };
  const submitText = (input: string) =>
    isLog(input) ? void takeLogs([input], submitOutput) : submitOutput(input);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    submitText(text);
  };
  return (
    <form className="yours-paste" onSubmit={submit}>
      <p>{isMore ? texts.moreLead : texts.lead}</p>
      {isMore && <Asks />}
      <label className="field">
        {texts.field}
        <textarea
          value={shown}
          spellCheck={false}
          autoComplete="off"
          aria-describedby="yours-understood"
          placeholder={isMore ? '' : example.split('\n', 2).join('\n')}
          onChange={(event) => setText(fieldOf(event.target.value))}
          onPaste={(event) => {
            const pasted = event.clipboardData.getData('text');
            if (pasted.length <= MOST_SHOWN) return;
            event.preventDefault(); // before the browser lays it out
            submitText(pasted);
          }}
        />
      </label>
      <p id="yours-understood" className="muted yours-small">
        {texts.understood}
      </p>
      {refused && (
        <p className="refused" role="alert">
          {isNoModel(refused.why) ? texts.noModel(refused.why) : texts.nothing(refused.why)}
        </p>
      )}
      <Buttons texts={texts} isMore={isMore} isEmpty={text.trim() === ''} submitText={submitOutput} />
    </form>
  );
}

const isNoModel = (refusal: NoModel | NoTopology): refusal is NoModel =>
  ['incomplete', 'noStart', 'missingMaster', 'mixedProducts', 'impossible'].includes(refusal.why);

/**
 * Lists the commands whose output would replace the assumptions with facts. Those that decide the verdict
 * come first.
 */
function Asks() {
  const audit = useYours((state) => state.audit);
  const unanswered =
    audit?.model.assumptions.flatMap(({ ask, isAnswered }) => (ask && !isAnswered ? ask : [])) ?? [];
  const asks = new Map(
    [...(audit?.asks ?? []), ...unanswered].map((step) => [`${step.on} ${step.argv.join(' ')}`, step]),
  );
  return <Commands steps={[...asks.values()]} />;
}
