// The form that sends a write followed by WAIT. Its fields are the number of replicas and the timeout.
import { useState } from 'react';
import type { ServerView } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { performOffer } from './performOffer.ts';
import { OfferCommands } from './OfferCommands.tsx';
import { useOfferContext } from './useOfferContext.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { waitOffers, writeAndWaitActions } from '../../../offers/available/durabilityOffers.ts';
import { parseTypedNumber } from '../../ui/controls/parseTypedNumber.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './commandForms.css?inline';

addStyles(styles);

const ranges = { replicas: [0, 99], timeout: [0, 60_000] } as const;
type Field = keyof typeof ranges;
const fields: readonly Field[] = ['replicas', 'timeout'];

function isValidField(field: Field, text: string): boolean {
  const [min, max] = ranges[field];
  const number = parseTypedNumber(text);
  return Number.isInteger(number) && number >= min && number <= max;
}

function WaitForm({ node }: { readonly node: ServerView }) {
  const { offers: texts } = useWords();
  const [values, setValues] = useState<Readonly<Record<Field, string>>>({ replicas: '1', timeout: '1000' });
  const [invalidField, setInvalidField] = useState<Field | null>(null);
  const actions = writeAndWaitActions(
    node,
    String(parseTypedNumber(values.replicas)),
    String(parseTypedNumber(values.timeout)),
  );
  const send = () => {
    const firstInvalid = fields.find((field) => !isValidField(field, values[field])) ?? null;
    setInvalidField(firstInvalid);
    if (firstInvalid === null) performOffer({ actions });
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
      <div className="fields">
        {fields.map((field) => (
          <label key={field} className="field">
            {texts.wait[field]}
            <input
              inputMode="numeric"
              autoComplete="off"
              value={values[field]}
              aria-invalid={invalidField === field}
              aria-describedby={invalidField === field ? 'wait-refused' : undefined}
              onChange={(event) => setValues({ ...values, [field]: event.target.value })}
            />
          </label>
        ))}
      </div>
      {invalidField !== null && (
        <p id="wait-refused" className="refused" role="alert">
          {texts.wait.range(ranges[invalidField][0], ranges[invalidField][1])}
        </p>
      )}
      <button type="submit">{texts.names.wait({ who: node.name, whom: '', amount: 1 })}</button>
      <OfferCommands of={{ actions }} />
    </form>
  );
}

/** The form's section in Details, for a master that has replicas and takes writes. */
export function WaitSection({ node }: { readonly node: ServerView }) {
  const { title } = useWords().offers.wait;
  const isOffered = waitOffers(node, useOfferContext()).length > 0;
  return (
    isOffered && (
      <FoldableSection id="inspect wait" name={title}>
        {() => <WaitForm node={node} />}
      </FoldableSection>
    )
  );
}
