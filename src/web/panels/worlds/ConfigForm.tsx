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
import { DialogFrame } from '../../ui/DialogFrame';
import { useWords } from '../../ui/words';
import { typedNumber } from '../../ui/typedNumber';

type Disk = 'nothing' | 'rdb' | 'aof';
const disks: readonly Disk[] = ['nothing', 'rdb', 'aof'];
const saves: Readonly<Record<Disk, Readonly<Record<string, string>>>> = {
  nothing: { save: '', appendonly: 'no' },
  rdb: { save: '5 1', appendonly: 'no' },
  aof: { save: '', appendonly: 'yes' },
};

type NumberField = Exclude<FormField, 'persistence' | 'distribution'> & (keyof Config | 'maxmemory');

const always: readonly NumberField[] = [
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
const shares: ReadonlySet<string> = new Set(['reads', 'loss', 'duplicate'] satisfies NumberField[]);
/**
 * The number fields of each deployment. The first few are visible, and the rest are in a collapsed section.
 */
const fieldsOf: Readonly<Record<Deployment, readonly NumberField[]>> = {
  standalone: always,
  replication: ['replicas', ...always, 'zones'],
  sentinel: [
    'replicas',
    'sentinels',
    'quorum',
    'down-after-milliseconds',
    'failover-timeout',
    ...always,
    'zones',
  ],
  cluster: ['masters', 'replicas', 'cluster-node-timeout', ...always, 'zones'],
};
const IN_SIGHT = 4;
/** The initial values when the user switches to a deployment other than the current one. */
const usual: Readonly<Record<Deployment, Partial<Config>>> = {
  standalone: { masters: 1, replicas: 0 },
  replication: { masters: 1, replicas: 2 },
  sentinel: { masters: 1, replicas: 2, 'down-after-milliseconds': 5000 },
  cluster: { masters: 3, replicas: 1 },
};

const MB = 1024 * 1024;
/** Returns a field's initial text. `maxmemory` is a redis.conf directive in bytes, and is shown in MB. */
const inForm = (field: NumberField, config: Partial<Config>): string => {
  if (field === 'maxmemory') return String(Number(config.parameters?.['maxmemory'] ?? 0) / MB);
  const value = config[field] ?? configFields[field].preset;
  return String(shares.has(field) ? Math.round(Number(value) * 10_000) / 100 : value);
};

function diskOf({ save, appendonly }: Readonly<Record<string, string>>): Disk {
  return appendonly === 'yes' ? 'aof' : save === '' ? 'nothing' : 'rdb';
}

/** Parses a field as a number. Other text is returned as it is, so that the error message can quote it. */
function numberIn(value: FormDataEntryValue | null): number | string {
  const text = typeof value === 'string' ? value.trim() : '';
  const number = typedNumber(text);
  return Number.isFinite(number) ? number : text;
}

interface Refused {
  readonly field: string;
  readonly text: string;
}

function useForm() {
  const words = useWords();
  const run = useStore((state) => state.run);
  const [deployment, choose] = useState<Deployment>(run?.config.deployment ?? 'cluster');
  const [refused, setRefused] = useState<Refused | null>(null);
  const base: Partial<Config> =
    run && run.config.deployment === deployment ? run.config : { ...run?.config, ...usual[deployment] };

  const readConfig = (form: FormData): Record<string, unknown> => {
    const distribution = form.get('distribution');
    const config: Record<string, unknown> = { deployment, ...usual[deployment], distribution };
    if (run) config['version'] = run.config.version;
    const parameters: Record<string, string> = { ...saves[form.get('persistence') as Disk] };
    for (const field of fieldsOf[deployment]) {
      const value = numberIn(form.get(field));
      if (field === 'maxmemory') {
        if (value !== 0 && value !== '') parameters['maxmemory'] = `${value}mb`;
      } else config[field] = shares.has(field) && typeof value === 'number' ? value / 100 : value;
    }
    return { ...config, parameters };
  };

  const checkMasterCount = (config: Readonly<Record<string, unknown>>): Refused | null => {
    const { masters, replicas } = config as { masters: unknown; replicas: unknown };
    if (deployment !== 'cluster' || (masters !== 1 && masters !== 2) || typeof replicas !== 'number')
      return null;
    const text = words.slotless.labels.threeMasters
      .replace('{nodes}', String(masters * (1 + replicas)))
      .replace('{replicas}', String(replicas))
      .replace('{needed}', String(3 * (1 + replicas)));
    return { field: 'masters', text };
  };

  const toFieldError = (error: ConfigError): Refused => ({
    field: error.field,
    text: words.trouble.configRefused(error),
  });

  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const config = readConfig(new FormData(event.currentTarget));
    const checked = parseConfig(config);
    const formError = isConfigError(checked) ? toFieldError(checked) : checkMasterCount(config);
    const error = formError ? null : controls.openConfig(config, run?.seed ?? 7);
    setRefused(formError ?? (error && toFieldError(error)));
    if (error) controls.dismissProblem();
    if (!formError && !error) event.currentTarget.closest('dialog')?.close();
  };
  return { deployment, choose, refused, clear: () => setRefused(null), base, submit };
}

export function ConfigDialog() {
  const { slotless } = useWords();
  const { deployment, choose, refused, clear, base, submit } = useForm();
  const fields = fieldsOf[deployment];
  const isErrorWithoutField = refused && !(fields as readonly string[]).includes(refused.field);
  const isRefusedInFold = fields.slice(IN_SIGHT).some((field) => field === refused?.field);
  const renderField = (field: NumberField) => (
    <Field
      key={`${deployment} ${field}`}
      name={field}
      label={slotless.labels.fields[field]}
      value={inForm(field, base)}
      refused={refused?.field === field ? refused.text : null}
    />
  );
  return (
    <DialogFrame title={slotless.labels.own}>
      <form className="config config-wide" onSubmit={submit} noValidate>
        <Choices
          name="deployment"
          legend={slotless.labels.deployment}
          choices={deployments.map((each) => [each, slotless.labels.deployments[each].name])}
          chosen={deployment}
          onChoose={(name) => {
            choose(name as Deployment);
            clear();
          }}
        />
        <Choices
          name="persistence"
          legend={slotless.labels.fields.persistence}
          choices={disks.map((disk) => [disk, slotless.labels.persistence[disk]])}
          chosen={diskOf(base.parameters ?? {})}
        />
        {fields.slice(0, IN_SIGHT).map(renderField)}
        {/* An error must be visible, so it expands this section. */}
        <details
          className="config-more"
          ref={(fold) => void (isRefusedInFold && fold?.setAttribute('open', ''))}
        >
          <summary>{slotless.labels.moreSettings}</summary>
          <div className="config config-wide">
            {fields.slice(IN_SIGHT).map(renderField)}
            <Distribution chosen={base.distribution} />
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
    </DialogFrame>
  );
}

function Distribution({ chosen }: { readonly chosen: Config['distribution'] | undefined }) {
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

interface ChoicesProps {
  readonly name: string;
  readonly legend: string;
  readonly choices: readonly (readonly [value: string, label: string])[];
  readonly chosen: string;
  readonly onChoose?: (value: string) => void;
}

function Choices({ name, legend, choices, chosen, onChoose }: ChoicesProps) {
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
