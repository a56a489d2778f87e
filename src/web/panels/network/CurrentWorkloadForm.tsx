// The form that changes the workload: request rate, number of keys, share of reads and key distribution.
import { useState } from 'react';
import { distributions } from '../../../engine/actions/ranges.ts';
import { configFields } from '../../../engine/config.ts';
import type { NetworkTexts } from '../../../i18n/index.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import {
  NumberField,
  SelectField,
  ActionButton,
  formatFieldValue,
  parseFieldValue,
} from './formControls.tsx';

type Distribution = (typeof distributions)[number];

const fields = ['rate', 'keys', 'reads'] as const;
type Field = (typeof fields)[number];

type Workload = Readonly<Record<Field, number>> & { readonly distribution: Distribution };

interface WorkloadFormProps {
  readonly texts: NetworkTexts;
  readonly usual: Workload;
}

/**
 * Shows the form with the workload in effect at the current instant. `usual` is the workload that the world
 * began with.
 */
export function CurrentWorkloadForm({ texts, usual }: WorkloadFormProps) {
  const changes = useRunState((state) => state.strip.actions).filter(
    ({ action }) => action.type === 'workload',
  );
  const pastCount = useRunLive((live) => changes.filter(({ at }) => at <= live.at).length);
  const current = changes
    .slice(0, pastCount)
    .reduce<Workload>((before, { action }) => ({ ...before, ...action }), usual);
  return <WorkloadFields texts={texts} usual={current} />;
}

function WorkloadFields({ texts, usual }: WorkloadFormProps) {
  const [typed, setTyped] = useState<Partial<Record<Field, string>>>({});
  const [picked, setPicked] = useState<Distribution>();
  const distribution = picked ?? usual.distribution;
  const inputs = {
    rate: String(usual.rate),
    keys: String(usual.keys),
    reads: formatFieldValue(configFields.reads, usual.reads),
    ...typed,
  };
  const { traffic } = texts;
  const distributionLabels = useWords().slotless.labels.distributions;
  const parsed = fields.map((field) => [field, parseFieldValue(configFields[field], inputs[field])] as const);
  const isValid = parsed.every(([, value]) => value !== null);
  const { rate, keys, reads } = Object.fromEntries(parsed) as Record<Field, number>;
  return (
    <>
      <div className="fields">
        {fields.map((field) => (
          <NumberField
            key={field}
            name={traffic[field]}
            value={inputs[field]}
            rule={configFields[field]}
            texts={texts}
            choose={(value) => setTyped({ ...typed, [field]: value })}
          />
        ))}
        <SelectField
          name={traffic.distribution}
          value={distribution}
          options={distributions.map((each) => [each, distributionLabels[each]])}
          choose={setPicked}
        />
      </div>
      <ActionButton
        name={traffic.set}
        actions={isValid ? [{ type: 'workload', rate, keys, reads, distribution }] : []}
      />
    </>
  );
}
