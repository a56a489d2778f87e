// The rows of the playground's Settings tab, for a design. A choice is written into it at once.
import { useId } from 'react';
import type { SettingName, SettingValues } from '../../../i18n/texts/stage/menus.ts';
import { numericSettings } from '../../../offers/menus/numericSettings.ts';
import {
  areDefaults,
  clientSettingsIn,
  settingChoices,
  settingsIn,
  withTypedValue,
} from '../../../offers/menus/settings.ts';
import { settingText } from '../../../story/state/settingText.ts';
import { TypedSetting } from '../../../web/panels/menus/SettingInput.tsx';
import { SettingOptions } from '../../../web/panels/menus/SettingOptions.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { contextOf, valuesOfRow } from '../../settingRows.ts';
import { changeSetting, withOrderLists } from '../../settings.ts';
import { useDesignTexts } from '../useTexts.ts';
import type { SettingsProps } from './MainSettings.tsx';
import { Fold } from '../../../web/ui/controls/Fold.tsx';

function SettingRow({ design, onChange, name }: SettingsProps & { readonly name: SettingName }) {
  const words = useWords();
  const id = useId();
  const choices = settingChoices(name, contextOf(design));
  const current = valuesOfRow(design, name);
  const parameters = Object.keys(current);
  const textOf = (values: SettingValues): string => settingText(name, values, words);
  const choose = (values: SettingValues): void => onChange(changeSetting(design, name, values));
  const numeric = numericSettings[parameters[0] ?? ''];
  const label = words.menus.settings.names[name];
  return (
    <li className="setting" data-setting={name}>
      <span id={`${id}-name`}>{label}</span>
      {name !== 'speed' && <code>{parameters.join(', ')}</code>}
      <div className="setting-values">
        <SettingOptions
          id={id}
          options={new Map([...choices, current].map((values) => [textOf(values), values]))}
          shown={textOf(current)}
          isDefault={(values) => areDefaults(values, design.config.version)}
          onChoose={choose}
        />
        {numeric && (
          <TypedSetting
            setting={numeric}
            label={label}
            onChange={(typed) => choose(withTypedValue(name, current, typed))}
          />
        )}
      </div>
    </li>
  );
}

function OrderListsRow({ design, onChange }: SettingsProps) {
  const { orderLists, orderListChoices } = useDesignTexts().settings;
  const id = useId();
  return (
    <li className="setting" data-setting="orderLists">
      <span id={`${id}-name`}>{orderLists}</span>
      <code>order-lists</code>
      <div className="setting-values">
        <SettingOptions
          id={id}
          options={new Map((['each', 'one'] as const).map((lists) => [orderListChoices[lists], lists]))}
          shown={orderListChoices[design.config['order-lists']]}
          onChoose={(lists) => onChange(withOrderLists(design, lists))}
        />
      </div>
    </li>
  );
}

/** With `isClientFixed`, as in a level, only the lines of redis.conf and sentinel.conf can change. */
export function AllSettings({
  isClientFixed = false,
  ...props
}: SettingsProps & { readonly isClientFixed?: boolean }) {
  const context = contextOf(props.design);
  const ofServers = settingsIn(context);
  const names = isClientFixed
    ? ofServers.filter((name) => name !== 'speed')
    : [...ofServers, ...clientSettingsIn(context)];
  return (
    <Fold title={useDesignTexts().settings.all}>
      {() => (
        <ul className="world-settings">
          {names.map((name) => (
            <SettingRow key={name} name={name} {...props} />
          ))}
          {!isClientFixed && context.deployment === 'cluster' && <OrderListsRow {...props} />}
        </ul>
      )}
    </Fold>
  );
}
