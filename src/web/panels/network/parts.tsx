// What the forms of this folder share: fields, and a button that also shows the commands that it sends.
import { typedNumber } from '../../ui/typedNumber';
import { useId } from 'react';
import { accepts } from '../../../engine/config';
import type { Action } from '../../../engine/record';
import type { NetworkTexts } from '../../../i18n';
import { printAction } from '../../../runs/transcript/actions';
import { carryOut } from '../act/carryOut';

interface SendProps {
  readonly name: string;
  /** Empty when it cannot be done now. */
  readonly actions: readonly Action[];
  readonly tone?: 'primary' | 'danger';
  readonly onSent?: () => void;
}

export function Send({ name, actions, tone, onSent }: SendProps) {
  const send = () => {
    if (actions.length === 0) return;
    carryOut({ actions });
    onSent?.();
  };
  const lines = actions.map(printAction);
  return (
    <div className="network-send">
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

interface PickProps<T extends string> {
  readonly name: string;
  readonly value: T;
  readonly options: readonly (readonly [value: T, text: string])[];
  readonly choose: (value: T) => void;
}

export function Pick<T extends string>({ name, value, options, choose }: PickProps<T>) {
  return (
    <label className="field">
      <span>{name}</span>
      <select value={value} onChange={(event) => choose(event.target.value as T)}>
        {options.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** A rule of the engine's tables: see configFields and actionTable. */
type Rule = Parameters<typeof accepts>[0];

/** People type times in milliseconds and shares in percent. */
const unitOf = (rule: Rule): number =>
  rule.kind === 'fraction' ? 1 / 100 : rule.kind === 'integer' && rule.unit ? 1000 : 1;

/** The typed value in the engine's unit. Null when the table does not allow it. */
export function valueIn(rule: Rule, text: string): number | null {
  const typed = typedNumber(text) * unitOf(rule);
  const value = rule.kind === 'integer' && rule.unit ? Math.round(typed) : typed;
  return accepts(rule, value) ? value : null;
}

export const typedAs = (rule: Rule, value: number): string =>
  String(Number((value / unitOf(rule)).toPrecision(12)));

interface NumberProps {
  readonly name: string;
  readonly value: string;
  readonly rule: Rule;
  readonly texts: Pick<NetworkTexts, 'range'>;
  readonly choose: (value: string) => void;
}

export function NumberField({ name, value, rule, texts, choose }: NumberProps) {
  const id = useId();
  const isWrong = valueIn(rule, value) === null;
  const [least, most] = rule.kind === 'integer' ? [rule.min, rule.max] : [0, 1];
  return (
    <label className="field">
      <span>{name}</span>
      <input
        inputMode="decimal"
        value={value}
        aria-invalid={isWrong}
        aria-describedby={isWrong ? id : undefined}
        onChange={(event) => choose(event.target.value)}
      />
      {isWrong && (
        <span id={id} className="refused">
          {texts.range(typedAs(rule, least), typedAs(rule, most))}
        </span>
      )}
    </label>
  );
}

interface CheckProps {
  readonly name: string;
  readonly label?: string;
  readonly checked: boolean;
  readonly toggle: () => void;
}

export function Check({ name, label, checked, toggle }: CheckProps) {
  return (
    <label className="check">
      <input type="checkbox" checked={checked} aria-label={label} onChange={toggle} />
      {name}
    </label>
  );
}

export const toggled = <T,>(list: readonly T[], value: T): readonly T[] =>
  list.includes(value) ? list.filter((each) => each !== value) : [...list, value];
