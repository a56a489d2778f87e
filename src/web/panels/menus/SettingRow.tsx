// A row of a list of settings: its label, its name in the configuration, its choices, and a field for any other number.
// Boundary: the Settings tab and the design board decide what a choice does.
import type { ReactNode } from 'react';
import type { Version } from '../../../engine/versions/index.ts';
import { settingsTabTextsOf } from '../../../i18n/lazy/settingsTab.ts';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import { numericSettings } from '../../../offers/menus/numericSettings.ts';
import { areDefaults, withTypedValue } from '../../../offers/menus/settings.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { useWords } from '../../ui/words.tsx';
import { SettingChoices } from './SettingChoices.tsx';
import { TypedSetting } from './SettingInput.tsx';

/** The speed of a server is typed as commands a second. */
const SPEEDS = { name: 'speed', kind: 'count', min: 1, max: 100_000, presets: [] } as const;

interface SettingRowProps {
  /** The id of the row's control. */
  readonly id: string;
  readonly name: SettingName;
  readonly choices: readonly SettingValues[];
  readonly current: SettingValues;
  /** The version whose defaults are marked. */
  readonly version: Version | undefined;
  readonly isDisabled?: boolean;
  /** Whether a choice is marked as one that may stop writes. */
  readonly isStopping?: (values: SettingValues) => boolean;
  readonly onChoose: (values: SettingValues) => void;
  /** The lines below the choices. */
  readonly children?: ReactNode;
}

export function SettingRow(props: SettingRowProps) {
  const { id, name, choices, current, version, isDisabled = false, isStopping, onChoose, children } = props;
  const words = useWords();
  const texts = settingsTabTextsOf(words);
  const parameters = Object.keys(current);
  const textOf = (values: SettingValues): string => settingText(name, values, words);
  const [parameter = ''] = parameters;
  const numeric = name === 'speed' ? SPEEDS : numericSettings[parameter];
  // A number that is none of the choices stands before the first larger one.
  const larger = choices.findIndex((values) => Number(values[parameter]) > Number(current[parameter]));
  const isChoice = choices.some((values) => textOf(values) === textOf(current));
  const place = name === 'speed' || !numeric || isChoice || larger < 0 ? choices.length : larger;
  const options = new Map(choices.toSpliced(place, 0, current).map((values) => [textOf(values), values]));
  const label = words.menus.settings.names[name];
  function labelOf(text: string, values: SettingValues): string {
    if (isStopping?.(values)) return words.offers.stopping(text, false);
    return areDefaults(values, version) ? `${text} (${texts.default})` : text;
  }
  function type(typed: number): void {
    const values = withTypedValue(name, current, typed);
    if (textOf(values) !== textOf(current)) onChoose(values);
  }
  return (
    <li className="setting" data-setting={name}>
      <span id={`${id}-name`}>{label}</span>
      {name !== 'speed' && <code>{parameters.join(', ')}</code>}
      <div className="setting-values">
        <SettingChoices {...{ id, options, isDisabled, labelOf, onChoose }} shown={textOf(current)} />
        {numeric && !isDisabled && <TypedSetting setting={numeric} label={label} onChange={type} />}
      </div>
      {children}
    </li>
  );
}
