// The form that starts and stops chaos: the number of random faults a minute, and their kinds.
import { useState } from 'react';
import { actionTable, chaosActions } from '../../../engine/actions/fields.ts';
import type { ChaosAction } from '../../../engine/record.ts';
import type { NetworkTexts } from '../../../i18n/index.ts';
import { NumberField, ActionButton, parseFieldValue, toggleInList } from './formControls.tsx';
import { Checkbox } from '../../ui/controls/inputs.tsx';

const { rate: rateRule } = actionTable.chaos.takes;

export function ChaosForm({ texts }: { readonly texts: NetworkTexts }) {
  const { chaos } = texts;
  const [rate, setRate] = useState('6');
  const [allowed, setAllowed] = useState<readonly ChaosAction[]>(chaosActions);
  const faultsPerMinute = parseFieldValue(rateRule, rate);
  const isValid = faultsPerMinute !== null && allowed.length > 0;
  const inOrder = chaosActions.filter((action) => allowed.includes(action));
  return (
    <>
      <div className="fields">
        <NumberField name={chaos.rate} value={rate} rule={rateRule} texts={texts} choose={setRate} />
      </div>
      <fieldset className="network-names">
        <legend>{chaos.may}</legend>
        {chaosActions.map((action) => (
          <Checkbox
            key={action}
            label={chaos.actions[action]}
            checked={allowed.includes(action)}
            onChange={() => setAllowed(toggleInList(allowed, action))}
          />
        ))}
      </fieldset>
      {allowed.length === 0 && <p className="refused">{chaos.cannot}</p>}
      <ActionButton
        name={chaos.start}
        actions={isValid ? [{ type: 'chaos', rate: faultsPerMinute, may: inOrder }] : []}
      />
      <ActionButton name={chaos.stop} actions={[{ type: 'chaos', rate: 0 }]} />
    </>
  );
}
