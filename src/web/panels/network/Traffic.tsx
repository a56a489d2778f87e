// What the workload client asks for, and how often.
import { useState } from 'react';
import { distributions } from '../../../engine/actions/ranges';
import { configFields } from '../../../engine/config';
import type { NetworkTexts } from '../../../i18n';
import { useWords } from '../../ui/words';
import { NumberField, Pick, Send, typedAs, valueIn } from './parts';

type Distribution = (typeof distributions)[number];

const fields = ['rate', 'keys', 'reads'] as const;
type Field = (typeof fields)[number];

interface TrafficProps {
  readonly texts: NetworkTexts;
  /** The values with which the world began. */
  readonly usual: Readonly<Record<Field, number>> & { readonly distribution: Distribution };
}

export function Traffic({ texts, usual }: TrafficProps) {
  const [given, setGiven] = useState<Readonly<Record<Field, string>>>({
    rate: String(usual.rate),
    keys: String(usual.keys),
    reads: typedAs(configFields.reads, usual.reads),
  });
  const [distribution, distribute] = useState<Distribution>(usual.distribution);
  const { traffic } = texts;
  const named = useWords().slotless.labels.distributions;
  const read = fields.map((field) => [field, valueIn(configFields[field], given[field])] as const);
  const isRight = read.every(([, value]) => value !== null);
  const { rate, keys, reads } = Object.fromEntries(read) as Record<Field, number>;
  return (
    <>
      <div className="fields">
        {fields.map((field) => (
          <NumberField
            key={field}
            name={traffic[field]}
            value={given[field]}
            rule={configFields[field]}
            texts={texts}
            choose={(value) => setGiven({ ...given, [field]: value })}
          />
        ))}
        <Pick
          name={traffic.distribution}
          value={distribution}
          options={distributions.map((each) => [each, named[each]])}
          choose={distribute}
        />
      </div>
      <Send
        name={traffic.set}
        actions={isRight ? [{ type: 'workload', rate, keys, reads, distribution }] : []}
      />
    </>
  );
}
