// The Settings section of a server's details: its parameters under their Redis names, editable while it runs.
// A change is sent as CONFIG SET, an action like any other. A value that the server would refuse is not sent,
// and the server's error is shown beside the field.
import { useState } from 'react';
import type { KeyboardEvent } from 'react';
import { readable } from '../../../i18n/formatting/wire.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { controls } from '../../store/index.ts';
import type { SeenSetting } from '../../store/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { quoteText } from '../../../runs/transcript/words.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunStores } from '../../ui/run/runStores.tsx';
import { useValueBeforeNote } from './ChangeHighlight.tsx';
import { useWords } from '../../ui/words.tsx';

interface FieldProps {
  readonly id: string;
  readonly value: string;
  readonly words: readonly string[] | null;
  readonly commit: (value: string) => void;
  readonly invalid: boolean;
}

/**
 * The input for one parameter: a select if it has a fixed list of valid `words`, otherwise a text field that
 * commits on Enter.
 */
function SettingInput({ id, value, words, commit, invalid }: FieldProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const common = { id, 'aria-invalid': invalid, 'aria-describedby': `${id}-says` };
  if (words)
    return (
      <select {...common} value={value} onChange={(event) => commit(event.target.value)}>
        {words.map((word) => (
          <option key={word}>{word}</option>
        ))}
      </select>
    );
  const finish = () => {
    if (typed !== null && typed !== value) commit(typed);
    else setTyped(null);
  };
  const onKeyDown = ({ key }: KeyboardEvent) => {
    if (key === 'Enter') finish();
    if (key === 'Escape') setTyped(null);
  };
  return (
    <input
      {...common}
      value={typed ?? value}
      size={12}
      onChange={(event) => setTyped(event.target.value)}
      onKeyDown={onKeyDown}
      onBlur={() => (invalid ? undefined : setTyped(null))}
    />
  );
}

interface RowProps {
  readonly node: string;
  readonly row: SeenSetting;
  readonly isRunning: boolean;
}

function SettingRow({ node, row, isRunning }: RowProps) {
  const stores = useRunStores();
  const { settings: texts, was } = detailsTextsOf(useWords());
  const { parameter, usual, inFile, fixed, words } = row;
  const value = readable(row.value);
  const before = useValueBeforeNote(value);
  const [error, setError] = useState<string | null>(null);
  const [sent, setSent] = useState<string | null>(null);
  const id = `setting-${parameter}`;
  const commit = async (typed: string) => {
    const bytes = toBytes(typed);
    const objection = await controls.query(stores, {
      kind: 'objection',
      name: node,
      parameter,
      value: bytes,
    });
    setError(objection?.error ?? null);
    if (!objection || objection.error !== null) return;
    controls.command(node, ['CONFIG', 'SET', parameter, bytes]);
    setSent(typed);
  };
  const isPending = sent !== null && sent !== value && before === value;
  return (
    <div className="details-setting" data-setting={parameter} data-changed={before !== value}>
      <label htmlFor={id}>{parameter}</label>
      {fixed || !isRunning ? (
        <output id={id}>{value || texts.empty}</output>
      ) : (
        <SettingInput
          id={id}
          value={value}
          words={words}
          commit={(typed) => void commit(typed)}
          invalid={error !== null}
        />
      )}
      <p id={`${id}-says`}>
        {error !== null && (
          <span className="refused" role="alert">
            (error) {readable(error)}
          </span>
        )}
        {error === null && isPending && (
          <span>{texts.sent(`CONFIG SET ${parameter} ${quoteText(toBytes(sent))}`)}</span>
        )}
        {error === null && !isPending && before !== value && <span>{was(before || texts.empty)}</span>}
        {fixed && <span className="muted">{texts.fixed}</span>}
        {value !== usual && <span className="muted">{texts.usual(usual || texts.empty)}</span>}
        {inFile !== null && <span className="muted">{texts.inFile(readable(inFile) || texts.empty)}</span>}
      </p>
    </div>
  );
}

export function SettingsSection({ name }: { readonly name: string }) {
  const { settings: texts, notRunning } = detailsTextsOf(useWords());
  const settings = useQuery({ kind: 'settings', name });
  const [filter, setFilter] = useState('');
  const [onlyChanged, setOnlyChanged] = useState(false);
  if (!settings) return null;
  const rows = settings.rows.filter(
    ({ parameter, value, usual }) =>
      parameter.includes(filter.trim().toLowerCase()) && (!onlyChanged || value !== usual),
  );
  return (
    <>
      <div className="control-row details-tools">
        <label>
          {texts.find}{' '}
          <input type="search" value={filter} size={12} onChange={(event) => setFilter(event.target.value)} />
        </label>
        <label>
          <input
            type="checkbox"
            checked={onlyChanged}
            onChange={(event) => setOnlyChanged(event.target.checked)}
          />{' '}
          {texts.onlyChanged}
        </label>
      </div>
      {!settings.runs && <p className="muted">{notRunning(name)}</p>}
      {rows.length === 0 && <p className="muted">{texts.none}</p>}
      <div className="details-settings">
        {rows.map((row) => (
          <SettingRow key={row.parameter} node={name} row={row} isRunning={settings.runs} />
        ))}
      </div>
    </>
  );
}
