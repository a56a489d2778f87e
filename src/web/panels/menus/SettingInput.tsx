// Inputs for a numeric setting: a field for any valid value, and a list of usual values that fits in a sentence.
import { ChevronDown } from 'lucide-react';
import { useId, useRef, useState } from 'react';
import type { Catalogue } from '../../../i18n/index.ts';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import { defaultOf, numericSettings, parseSetting } from '../../../offers/menus/numericSettings.ts';
import type { NumericSetting } from '../../../offers/menus/numericSettings.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { useWords } from '../../ui/words.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './menus.css?inline';

addStyles(styles);

const valueText = ({ name, kind }: NumericSetting, value: number, words: Catalogue): string =>
  kind === 'count' ? words.number(value) : settingText(name, { value: `${value}` }, words);

interface TypedSettingProps {
  readonly setting: NumericSetting;
  /** The setting's name, for screen readers. */
  readonly label: string;
  readonly onChange: (value: number) => void;
  /** Called on Escape, or if the field is left empty. A field that has it takes the focus when it appears. */
  readonly onCancel?: (isByKey: boolean) => void;
}

/** A field that reports its value on Enter or when it is left. For an invalid value it names the range. */
export function TypedSetting({ setting, label, onChange, onCancel }: TypedSettingProps) {
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const id = useId();
  const [text, setText] = useState('');
  const [isInvalid, setInvalid] = useState(false);
  function commit(isByKey: boolean): void {
    if (text.trim() === '') return onCancel?.(isByKey);
    const value = parseSetting(text, setting);
    setInvalid(value === null);
    if (value === null) return;
    setText('');
    onChange(value);
  }
  const unit = setting.kind === 'time' && setting.scale === 1_000_000 ? 'seconds' : setting.kind;
  return (
    <span className="typed-setting">
      <input
        ref={onCancel && focusOnMount}
        value={text}
        placeholder={texts.other}
        aria-label={texts.otherFor(label)}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? id : undefined}
        autoCapitalize="off"
        autoComplete="off"
        enterKeyHint="done"
        onChange={({ target }) => {
          setText(target.value);
          setInvalid(false);
        }}
        onBlur={() => commit(false)}
        onKeyDown={(event) => {
          if (event.nativeEvent.isComposing) return;
          if (event.key === 'Enter') commit(true);
          else if (event.key === 'Escape' && onCancel) onCancel(true);
          else return;
          event.preventDefault();
          event.stopPropagation();
        }}
      />
      {isInvalid && (
        <span id={id} role="alert">
          {texts.range[unit](valueText(setting, setting.min, words), valueText(setting, setting.max, words))}
        </span>
      )}
    </span>
  );
}

const focusOnMount = (element: HTMLElement | null): void => element?.focus();

interface SettingInputProps {
  /** The config field or Redis parameter, such as `down-after-milliseconds`. */
  readonly field: string;
  /** The setting's name, for screen readers. */
  readonly label: string;
  /** The value in the field's own unit. */
  readonly value: number;
  readonly onChange: (value: number) => void;
}

/** A setting's value inside a sentence. Its list has the usual values, Redis's default, and "Other…". */
export function SettingInput({ field, label, value, onChange }: SettingInputProps) {
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const [isTyping, setTyping] = useState(false);
  const list = useRef<HTMLSelectElement>(null);
  const setting = numericSettings[field];
  if (!setting) return <b>{words.number(value)}</b>;
  const values = [...new Set([...setting.presets, value])].toSorted((a, b) => a - b);
  const optionOf = (each: number) => (
    <option key={each} value={each}>
      {valueText(setting, each, words)}
      {`${each}` === defaultOf(field) && ` (${texts.default})`}
    </option>
  );
  function close(takesFocus: boolean): void {
    setTyping(false);
    if (takesFocus) requestAnimationFrame(() => list.current?.focus());
  }
  function enter(typed: number): void {
    close(true);
    if (typed !== value) onChange(typed);
  }
  if (isTyping) return <TypedSetting {...{ setting, label }} onChange={enter} onCancel={close} />;
  return (
    <span className="setting-input">
      <span aria-hidden="true">
        {valueText(setting, value, words)}
        <ChevronDown />
      </span>
      <select
        ref={list}
        aria-label={label}
        value={value}
        onChange={({ target }) => (target.value ? onChange(Number(target.value)) : setTyping(true))}
      >
        {values.map(optionOf)}
        <option value="">{texts.other}</option>
      </select>
    </span>
  );
}
