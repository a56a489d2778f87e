// The dialog that builds a custom world: deployment, servers, sentinels, persistence, timeouts and workload.
// The seed and version are kept. An invalid value gets an error beside its field, with the engine's range. A
// cluster of one or two masters is refused in redis-cli's words.
import { useState } from 'react';
import type { FormEvent } from 'react';
import type { Config, ConfigError } from '../../../engine/config';
import { distributions } from '../../../engine/actions/ranges';
import { configFields, isConfigError, parseConfig } from '../../../engine/config';
import { deployments } from '../../../i18n';
import type { Deployment, FormField } from '../../../i18n';
import { controls, useStore } from '../../store';
import { ModalDialog } from '../../ui/ModalDialog';
import { useWords } from '../../ui/words';
import { parseTypedNumber } from '../../ui/parseTypedNumber';
import { checkWorld } from '../../store/runs/worldCheck';

type PersistenceChoice = 'nothing' | 'rdb' | 'aof';
const persistenceChoices: readonly PersistenceChoice[] = ['nothing', 'rdb', 'aof'];
const persistenceDirectives: Readonly<Record<PersistenceChoice, Readonly<Record<string, string>>>> = {
  nothing: { save: '', appendonly: 'no' },
  rdb: { save: '5 1', appendonly: 'no' },
  aof: { save: '', appendonly: 'yes' },
};

type NumberField = Exclude<FormField, 'persistence' | 'distribution'> & (keyof Config | 'maxmemory');

const commonFields: readonly NumberField[] = [
  'rate',
  'maxmemory',
  'command-time',
  'latency',
  'keys',
  'preload',
  'reads',
  'loss',
  'duplicate',
  'connections',
];
/** The fields that are fractions in the engine, and percentages in the form. */
const percentFields: ReadonlySet<string> = new Set(['reads', 'loss', 'duplicate'] satisfies NumberField[]);
/**
 * The number fields of each deployment. The first few are visible, and the rest are in a collapsed section.
 */
const fieldsByDeployment: Readonly<Record<Deployment, readonly NumberField[]>> = {
  standalone: commonFields,
  replication: ['replicas', ...commonFields, 'zones'],
  sentinel: [
    'replicas',
    'sentinels',
    'quorum',
    'down-after-milliseconds',
    'failover-timeout',
    ...commonFields,
    'zones',
  ],
  cluster: ['masters', 'replicas', 'cluster-node-timeout', ...commonFields, 'zones'],
};
const VISIBLE_FIELD_COUNT = 4;
/** The initial values when the user switches to a deployment other than the current one. */
const deploymentDefaults: Readonly<Record<Deployment, Partial<Config>>> = {
  standalone: { masters: 1, replicas: 0 },
  replication: { masters: 1, replicas: 2 },
  sentinel: { masters: 1, replicas: 2, 'down-after-milliseconds': 5000 },
  cluster: { masters: 3, replicas: 1 },
};

const MB = 1024 * 1024;
/** Returns a field's initial text. `maxmemory` is a redis.conf directive in bytes, and is shown in MB. */
const initialFieldText = (field: NumberField, config: Partial<Config>): string => {
  if (field === 'maxmemory') return String(Number(config.parameters?.['maxmemory'] ?? 0) / MB);
  const value = config[field] ?? configFields[field].preset;
  return String(percentFields.has(field) ? Math.round(Number(value) * 10_000) / 100 : value);
};

function persistenceOf({ save, appendonly }: Readonly<Record<string, string>>): PersistenceChoice {
  return appendonly === 'yes' ? 'aof' : save === '' ? 'nothing' : 'rdb';
}

/** Parses a field as a number. Other text is returned as it is, so that the error message can quote it. */
function parseNumberField(value: FormDataEntryValue | null): number | string {
  const text = typeof value === 'string' ? value.trim() : '';
  const number = parseTypedNumber(text);
  return Number.isFinite(number) ? number : text;
}

interface FieldError {
  readonly field: string;
  readonly text: string;
}

function useConfigForm() {
  const words = useWords();
  const run = useStore((state) => state.run);
  const [deployment, choose] = useState<Deployment>(run?.config.deployment ?? 'cluster');
  const [refused, setRefused] = useState<FieldError | null>(null);
  const base: Partial<Config> =
    run && run.config.deployment === deployment
      ? run.config
      : { ...run?.config, ...deploymentDefaults[deployment] };

  const readConfig = (form: FormData): Record<string, unknown> => {
    const distribution = form.get('distribution');
    const config: Record<string, unknown> = { deployment, ...deploymentDefaults[deployment], distribution };
    if (run) config['version'] = run.config.version;
    const parameters: Record<string, string> = {
      ...persistenceDirectives[form.get('persistence') as PersistenceChoice],
    };
    for (const field of fieldsByDeployment[deployment]) {
      const value = parseNumberField(form.get(field));
      if (field === 'maxmemory') {
        if (value !== 0 && value !== '') parameters['maxmemory'] = `${value}mb`;
      } else config[field] = percentFields.has(field) && typeof value === 'number' ? value / 100 : value;
    }
    return { ...config, 'key-names': 'background', parameters };
  };

  const checkMasterCount = (config: Readonly<Record<string, unknown>>): FieldError | null => {
    const { masters, replicas } = config as { masters: unknown; replicas: unknown };
    if (deployment !== 'cluster' || (masters !== 1 && masters !== 2) || typeof replicas !== 'number')
      return null;
    const text = words.slotless.labels.threeMasters
      .replace('{nodes}', String(masters * (1 + replicas)))
      .replace('{replicas}', String(replicas))
      .replace('{needed}', String(3 * (1 + replicas)));
    return { field: 'masters', text };
  };

  const toFieldError = (error: ConfigError): FieldError => ({
    field: error.field,
    text: words.trouble.configRefused(error),
  });

  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const config = readConfig(new FormData(event.currentTarget));
    const checked = parseConfig(config);
    const formError = isConfigError(checked) ? toFieldError(checked) : checkMasterCount(config);
    const seed = run?.seed ?? 7;
    const error = formError ? null : (checkWorld({ config, seed }) ?? controls.openConfig(config, seed));
    setRefused(formError ?? (error && toFieldError(error)));
    if (error) controls.dismissProblem();
    if (!formError && !error) event.currentTarget.closest('dialog')?.close();
  };
  return { deployment, choose, refused, clear: () => setRefused(null), base, submit };
}

export function ConfigDialog() {
  const { slotless } = useWords();
  const { deployment, choose, refused, clear, base, submit } = useConfigForm();
  const fields = fieldsByDeployment[deployment];
  const isErrorWithoutField = refused && !(fields as readonly string[]).includes(refused.field);
  const isRefusedInFold = fields.slice(VISIBLE_FIELD_COUNT).some((field) => field === refused?.field);
  const renderField = (field: NumberField) => (
    <Field
      key={`${deployment} ${field}`}
      name={field}
      label={slotless.labels.fields[field]}
      value={initialFieldText(field, base)}
      refused={refused?.field === field ? refused.text : null}
    />
  );
  return (
    <ModalDialog title={slotless.labels.own}>
      <form className="config" onSubmit={submit} noValidate>
        <RadioGroup
          name="deployment"
          legend={slotless.labels.deployment}
          choices={deployments.map((each) => [each, slotless.labels.deployments[each].name])}
          chosen={deployment}
          onChoose={(name) => {
            choose(name as Deployment);
            clear();
          }}
        />
        <RadioGroup
          name="persistence"
          legend={slotless.labels.fields.persistence}
          choices={persistenceChoices.map((disk) => [disk, slotless.labels.persistence[disk]])}
          chosen={persistenceOf(base.parameters ?? {})}
        />
        {fields.slice(0, VISIBLE_FIELD_COUNT).map(renderField)}
        {/* An error must be visible, so it expands this section. */}
        <details
          className="config-more"
          ref={(fold) => void (isRefusedInFold && fold?.setAttribute('open', ''))}
        >
          <summary>{slotless.labels.moreSettings}</summary>
          <div className="config">
            {fields.slice(VISIBLE_FIELD_COUNT).map(renderField)}
            <DistributionSelect chosen={base.distribution} />
          </div>
        </details>
        {isErrorWithoutField && (
          <p className="refused" role="alert">
            {refused.text}
          </p>
        )}
        <button type="submit" className="primary">
          {slotless.labels.start}
        </button>
      </form>
    </ModalDialog>
  );
}

function DistributionSelect({ chosen }: { readonly chosen: Config['distribution'] | undefined }) {
  const { labels } = useWords().slotless;
  return (
    <label>
      {labels.fields.distribution}
      <select name="distribution" defaultValue={chosen}>
        {distributions.map((each) => (
          <option key={each} value={each}>
            {labels.distributions[each]}
          </option>
        ))}
      </select>
    </label>
  );
}

interface RadioGroupProps {
  readonly name: string;
  readonly legend: string;
  readonly choices: readonly (readonly [value: string, label: string])[];
  readonly chosen: string;
  readonly onChoose?: (value: string) => void;
}

function RadioGroup({ name, legend, choices, chosen, onChoose }: RadioGroupProps) {
  return (
    <fieldset>
      <legend>{legend}</legend>
      {choices.map(([value, label]) => (
        <label key={value}>
          <input
            type="radio"
            name={name}
            value={value}
            defaultChecked={value === chosen}
            onChange={() => onChoose?.(value)}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

interface FieldProps {
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly refused: string | null;
}

function Field({ name, label, value, refused }: FieldProps) {
  const id = `refused-${name}`;
  return (
    <label>
      {label}
      <input
        name={name}
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={refused !== null}
        aria-describedby={refused === null ? undefined : id}
        defaultValue={value}
      />
      {refused !== null && (
        <span id={id} className="refused" role="alert">
          {refused}
        </span>
      )}
    </label>
  );
}
