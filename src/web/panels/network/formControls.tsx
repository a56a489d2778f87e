// The controls that the network forms share: select, number field, and a submit button that
// previews its actions.
import { parseTypedNumber } from '../../ui/controls/parseTypedNumber.ts';
import { useId } from 'react';
import { accepts } from '../../../engine/config.ts';
import type { Action } from '../../../engine/record.ts';
import type { NetworkTexts } from '../../../i18n/index.ts';
import { printAction } from '../../../runs/transcript/actions.ts';
import { performOffer } from '../act/performOffer.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './network.css?inline';

addStyles(styles);

interface ActionButtonProps {
  readonly name: string;
  /** The actions to perform. An empty list disables the button. */
  readonly actions: readonly Action[];
  readonly tone?: 'primary' | 'danger';
  readonly onSent?: () => void;
}

/** A button that performs actions, with their transcript lines shown beside it. */
export function ActionButton({ name, actions, tone, onSent }: ActionButtonProps) {
  const send = () => {
    if (actions.length === 0) return;
    performOffer({ actions });
    onSent?.();
  };
  const lines = actions.map(printAction);
  return (
    <div className="control-row network-send">
      <button type="button" className={tone} aria-disabled={actions.length === 0} onClick={send}>
        {name}
      </button>
      {lines.length > 0 && (
        <code className="network-lines">
          {lines.map((line) => (
            <span key={line}>{line}</span>
          ))}
        </code>
      )}
    </div>
  );
}

interface SelectFieldProps<T extends string> {
  readonly name: string;
  readonly value: T;
  readonly options: readonly (readonly [value: T, text: string])[];
  readonly choose: (value: T) => void;
}

export function SelectField<T extends string>({ name, value, options, choose }: SelectFieldProps<T>) {
  return (
    <label className="field">
      <span>{name}</span>
      <Select options={options} value={value} onChange={choose} />
    </label>
  );
}

/** The valid range of a value, as configFields and actionTable give it. */
type ValueRule = Parameters<typeof accepts>[0];

/**
 * Returns the factor from a typed number to the engine's unit. Users type times in milliseconds and fractions
 * in percent.
 */
const unitFactor = (rule: ValueRule): number =>
  rule.kind === 'fraction' ? 1 / 100 : rule.kind === 'integer' && rule.unit ? 1000 : 1;

/** Parses typed text into a value in the engine's unit. Null if the rule does not allow it. */
export function parseFieldValue(rule: ValueRule, text: string): number | null {
  const typed = parseTypedNumber(text) * unitFactor(rule);
  const value = rule.kind === 'integer' && rule.unit ? Math.round(typed) : typed;
  return accepts(rule, value) ? value : null;
}

/** Formats a value of the engine in the unit in which users type it. */
export const formatFieldValue = (rule: ValueRule, value: number): string =>
  String(Number((value / unitFactor(rule)).toPrecision(12)));

interface NumberProps {
  readonly name: string;
  readonly value: string;
  readonly rule: ValueRule;
  readonly texts: Pick<NetworkTexts, 'range'>;
  readonly choose: (value: string) => void;
}

export function NumberField({ name, value, rule, texts, choose }: NumberProps) {
  const id = useId();
  const isInvalid = parseFieldValue(rule, value) === null;
  const [min, max] = rule.kind === 'integer' ? [rule.min, rule.max] : [0, 1];
  return (
    <label className="field">
      <span>{name}</span>
      <input
        inputMode="decimal"
        value={value}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? id : undefined}
        onChange={(event) => choose(event.target.value)}
      />
      {isInvalid && (
        <span id={id} className="refused">
          {texts.range(formatFieldValue(rule, min), formatFieldValue(rule, max))}
        </span>
      )}
    </label>
  );
}

export const toggleInList = <T,>(list: readonly T[], value: T): readonly T[] =>
  list.includes(value) ? list.filter((each) => each !== value) : [...list, value];
