// The rows of the playground's Settings tab, for a design. A choice is written into it at once.
import { useId } from 'react';
import type { SettingName } from '../../../i18n/texts/stage/menus.ts';
import { clientSettingsIn, settingChoices, settingsIn } from '../../../offers/menus/settings.ts';
import { SettingChoices } from '../../../web/panels/menus/SettingChoices.tsx';
import { SettingRow } from '../../../web/panels/menus/SettingRow.tsx';
import { contextOf, valuesOfRow } from '../../settingRows.ts';
import { changeSetting, withOrderLists } from '../../settings.ts';
import { useDesignTexts } from '../useTexts.ts';
import type { SettingsProps } from './MainSettings.tsx';
import { Fold } from '../../../web/ui/controls/Fold.tsx';

function DesignSettingRow({ design, onChange, name }: SettingsProps & { readonly name: SettingName }) {
  return (
    <SettingRow
      id={useId()}
      name={name}
      choices={settingChoices(name, contextOf(design))}
      current={valuesOfRow(design, name)}
      version={design.config.version}
      onChoose={(values) => onChange(changeSetting(design, name, values))}
    />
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
        <SettingChoices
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
            <DesignSettingRow key={name} name={name} {...props} />
          ))}
          {!isClientFixed && context.deployment === 'cluster' && <OrderListsRow {...props} />}
        </ul>
      )}
    </Fold>
  );
}
