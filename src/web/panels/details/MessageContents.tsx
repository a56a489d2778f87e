// The contents of a message in flight, and the controls that delay, drop or duplicate it.
import { useId, useState } from 'react';
import type { FormEvent } from 'react';
import { readable } from '../../../i18n/formatting/wire.ts';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { controls } from '../../store/index.ts';
import type { SeenMessage } from '../../store/index.ts';
import { parseTypedNumber } from '../../ui/controls/parseTypedNumber.ts';
import { useWords } from '../../ui/words.tsx';
import { TableHead } from '../../ui/controls/TableHead.tsx';
import { FactList } from './FactList.tsx';

const US_PER_MS = 1000;
/** The shortest delay of a message that the engine accepts. */
const MIN_DELAY_MS = 0.001;
/** The longest delay of a message that the engine accepts. */
const MAX_DELAY_MS = 600_000;

interface Props {
  readonly message: SeenMessage;
  /** Called with the new arrival time after the user has delayed the message. */
  readonly onDelay?: (arrivesAt: number) => void;
}

function DelayForm({ message: { number, arrivesAt }, onDelay }: Props) {
  const { wire: texts } = detailsTextsOf(useWords());
  const [typed, setTyped] = useState('1000');
  const [isInvalid, setInvalid] = useState(false);
  const id = useId();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const ms = parseTypedNumber(typed);
    const isValid = ms >= MIN_DELAY_MS && ms <= MAX_DELAY_MS;
    setInvalid(!isValid);
    if (!isValid) return;
    const delayUs = Math.round(ms * US_PER_MS);
    controls.tamperWithPacket(number, 'delay', delayUs);
    onDelay?.(arrivesAt + delayUs);
  };
  return (
    <form className="control-row details-delay" onSubmit={submit}>
      <label htmlFor={id}>{texts.by}</label>
      <input
        id={id}
        inputMode="decimal"
        size={7}
        value={typed}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? `${id}-says` : undefined}
        onChange={(event) => setTyped(event.target.value)}
      />
      <button type="submit">{texts.delay}</button>
      {isInvalid && (
        <p id={`${id}-says`} className="refused" role="alert">
          {texts.wrongDelay(String(MIN_DELAY_MS), String(MAX_DELAY_MS))}
        </p>
      )}
    </form>
  );
}

/**
 * The controls that delay a message, or drop or duplicate one of the cluster bus. On a real network, TCP
 * hides loss from both ends; here it is allowed on the bus so that the user can see the effect.
 */
export function TamperControls({ message, onDelay }: Props) {
  const { wire: texts } = detailsTextsOf(useWords());
  const { number, bus } = message;
  return (
    <div className="details-tamper">
      <DelayForm message={message} {...(onDelay && { onDelay })} />
      {bus && (
        <div className="details-actions">
          {(['drop', 'duplicate'] as const).map((how) => (
            <button
              key={how}
              type="button"
              className={how === 'drop' ? 'danger' : undefined}
              onClick={() => controls.tamperWithPacket(number, how, 0)}
            >
              {texts.ways[how]}
            </button>
          ))}
        </div>
      )}
      <p className="muted">{bus ? texts.byHand : texts.tcp}</p>
    </div>
  );
}

/** A message's fields, and its gossip entries if it has any. */
export function MessageFields({ message: { says, gossip } }: Props) {
  const { wire: texts } = detailsTextsOf(useWords());
  return (
    <>
      <FactList facts={says.map(([name, value]) => [name, <code key={name}>{readable(value)}</code>])} />
      {gossip.length > 0 && (
        <table aria-label={texts.gossip}>
          <TableHead names={[texts.gossip, texts.flags]} />
          <tbody>
            {gossip.map(({ about, flags }) => (
              <tr key={about}>
                <th scope="row">{about}</th>
                <td>{flags}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
