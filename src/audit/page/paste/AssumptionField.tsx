// Shows one of the audit's assumptions, with an input in which the user gives the real value.
import { useId } from 'react';
import { splitNames } from '../../verdict/index.ts';
import type { Assumption } from '../../verdict/index.ts';
import type { ServerListKey } from '../../verdict/assumptions.ts';
import { answerAssumption } from '../controls.ts';
import { parseTypedNumber } from '../../../web/ui/controls/parseTypedNumber.ts';
import { useAuditWords } from '../words.ts';
import { ServerCheckboxes } from '../losses/CustomLossPicker.tsx';
import { CommitInput } from './CommitInput.tsx';
import { VersionSelect } from './YourVersion.tsx';
import { Fold } from '../../../web/ui/controls/Fold.tsx';

export function AssumptionField({ assumption }: { readonly assumption: Assumption }) {
  const texts = useAuditWords().yours;
  const id = useId();
  const { key, value, input, names } = assumption;
  // The input shows the value, so the label does not: a setting needs only its name, and a yes/no question is
  // always worded as "yes".
  const sentence = texts.assumption(input.type === 'yesNo' ? { ...assumption, value: 'yes' } : assumption);
  const label = key.endsWith('timeout') ? texts.timeout(key) : key;
  return (
    <li>
      <p id={id}>{sentence.startsWith(`${key} `) ? label : sentence}</p>
      {input.type === 'yesNo' && (
        <select
          aria-labelledby={id}
          value={value}
          onChange={({ target }) => answerAssumption(key, target.value)}
        >
          <option value="yes">{texts.yes}</option>
          <option value="no">{texts.no}</option>
        </select>
      )}
      {input.type === 'version' && <VersionSelect assumptionKey={key} aria-labelledby={id} value={value} />}
      {input.type === 'number' && (
        <CommitInput
          aria-labelledby={id}
          inputMode="numeric"
          value={value}
          errorText={texts.between(input.min, input.max)}
          onCommit={(typed) => answerAssumption(key, String(parseTypedNumber(typed)))}
        />
      )}
      {input.type === 'servers' && (
        <Fold className="yours-ticked" open={assumption.isGuess} title={texts.ticked[key as ServerListKey]}>
          <ServerCheckboxes
            names={names}
            ticked={splitNames(value)}
            onChange={(ticked) => answerAssumption(key, ticked.join())}
          />
        </Fold>
      )}
    </li>
  );
}
