// The form that sends a write followed by WAIT. Its fields are the number of replicas and the timeout.
import { useState } from 'react';
import type { ServerView } from '../../store';
import { useWords } from '../../ui/words';
import { carryOut } from './carryOut';
import { Lines } from './Lines';
import { waitFor } from '../../../story/offers/promiseOffers';
import { typedNumber } from '../../ui/typedNumber';

const ranges = { replicas: [0, 99], timeout: [0, 60_000] } as const;
type Field = keyof typeof ranges;
const fields: readonly Field[] = ['replicas', 'timeout'];

function isRight(field: Field, text: string): boolean {
  const [least, most] = ranges[field];
  const number = typedNumber(text);
  return Number.isInteger(number) && number >= least && number <= most;
}

export function WaitForm({ node }: { readonly node: ServerView }) {
  const { offers: texts } = useWords();
  const [given, setGiven] = useState<Readonly<Record<Field, string>>>({ replicas: '1', timeout: '1000' });
  const [wrong, setWrong] = useState<Field | null>(null);
  const actions = waitFor(node, String(typedNumber(given.replicas)), String(typedNumber(given.timeout)));
  const send = () => {
    const refused = fields.find((field) => !isRight(field, given[field])) ?? null;
    setWrong(refused);
    if (refused === null) carryOut({ actions });
  };
  return (
    <form
      className="wait"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      <button type="submit">{texts.names.wait({ who: node.name, whom: '', amount: 1 })}</button>
      {fields.map((field) => (
        <label key={field}>
          {texts.wait[field]}
          <input
            inputMode="numeric"
            autoComplete="off"
            value={given[field]}
            aria-invalid={wrong === field}
            aria-describedby={wrong === field ? 'wait-refused' : undefined}
            onChange={(event) => setGiven({ ...given, [field]: event.target.value })}
          />
        </label>
      ))}
      {wrong !== null && (
        <p id="wait-refused" className="refused" role="alert">
          {texts.wait.range(ranges[wrong][0], ranges[wrong][1])}
        </p>
      )}
      <Lines of={{ actions }} />
    </form>
  );
}
