// The form in which users paste the output of their servers, or add more. Text that cannot be parsed stays in
// the field, with the reason.
import { useState } from 'react';
import type { FormEvent } from 'react';
import type { ModelRefusal } from '../../verdict/index.ts';
import { looksLikeLog } from '../../read/index.ts';
import type { NoTopology } from '../../read/index.ts';
import type { AuditPanelTexts } from '../../texts/panel.ts';
import { addPastedText, setPasteMode, auditText, importLogs } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { CommandList } from '../CommandList.tsx';
import { exampleClusterNodes } from './example.ts';

/**
 * The longest text that the field shows in full, since a browser needs many seconds to lay out more. Of a
 * longer one it shows only the beginning, but all of it is parsed.
 */
const MAX_SHOWN_CHARS = 300_000;
const TRUNCATED_CHARS = 2000;

interface FieldState {
  readonly text: string;
  /** The text that the field shows, which may be truncated. */
  readonly shown: string;
}

const fieldOf = (text: string): FieldState => ({
  text,
  shown: text.length > MAX_SHOWN_CHARS ? `${text.slice(0, TRUNCATED_CHARS)}…` : text,
});

interface Props {
  readonly texts: AuditPanelTexts;
  /** Whether the text is added to the earlier one instead of replacing it. */
  readonly isMore: boolean;
}

interface ButtonsProps extends Props {
  readonly isEmpty: boolean;
  readonly submitText: (text: string) => void;
}

function PasteButtons({ texts, isMore, isEmpty, submitText }: ButtonsProps) {
  const open = async (files: readonly File[]) => {
    if (files.length > 0) await importLogs(files, submitText);
  };
  return (
    <div className="control-row">
      <button type="submit" className="primary" disabled={isEmpty}>
        {isMore ? texts.add : texts.read}
      </button>
      {!isMore && (
        <button type="button" onClick={() => submitText(exampleClusterNodes)}>
          {texts.example}
        </button>
      )}
      <label className="button">
        <input
          type="file"
          multiple
          className="unseen"
          onChange={(event) => void open([...(event.target.files ?? [])])}
        />
        {texts.file}
      </label>
      <button type="button" className="quiet" onClick={() => setPasteMode(null)}>
        {texts.cancel}
      </button>
    </div>
  );
}

export function PasteForm({ texts, isMore }: Props) {
  const before = useYourCluster(({ text }) => text);
  const refused = useYourCluster(({ refusal }) => refusal);
  const [{ text, shown }, setText] = useState(() => fieldOf(isMore ? '' : (refused?.text ?? before)));
  const submitOutput = (input: string) => {
    setText(fieldOf(input));
    (isMore ? addPastedText : auditText)(input);
  };
  const submitText = (input: string) =>
    looksLikeLog(input) ? void importLogs([input], submitOutput) : submitOutput(input);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    submitText(text);
  };
  return (
    <form className="yours-paste" onSubmit={submit}>
      <p>{isMore ? texts.moreLead : texts.lead}</p>
      {isMore && <SuggestedCommands />}
      <label className="field">
        {texts.field}
        <textarea
          value={shown}
          spellCheck={false}
          autoComplete="off"
          aria-describedby="yours-understood"
          placeholder={isMore ? '' : exampleClusterNodes.split('\n', 2).join('\n')}
          onChange={(event) => setText(fieldOf(event.target.value))}
          onPaste={(event) => {
            const pasted = event.clipboardData.getData('text');
            if (pasted.length <= MAX_SHOWN_CHARS) return;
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
      <PasteButtons texts={texts} isMore={isMore} isEmpty={text.trim() === ''} submitText={submitOutput} />
    </form>
  );
}

const isNoModel = (refusal: ModelRefusal | NoTopology): refusal is ModelRefusal =>
  ['incomplete', 'noStart', 'missingMaster', 'mixedProducts', 'impossible'].includes(refusal.why);

/**
 * Lists the commands whose output would replace the audit's assumptions with facts. The commands that decide
 * the verdict come first.
 */
function SuggestedCommands() {
  const audit = useYourCluster((state) => state.audit);
  const unanswered =
    audit?.model.assumptions.flatMap(({ ask, isAnswered }) => (ask && !isAnswered ? ask : [])) ?? [];
  const asks = new Map(
    [...(audit?.asks ?? []), ...unanswered].map((step) => [`${step.on} ${step.argv.join(' ')}`, step]),
  );
  return <CommandList steps={[...asks.values()]} />;
}
