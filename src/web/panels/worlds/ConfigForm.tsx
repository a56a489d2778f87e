// The dialog that builds a custom world: deployment, servers, zones, persistence, timeouts and workload. It begins
// with the world on the stage. An invalid value gets an error beside its field, with the engine's range.
// Boundary: stageWorld.ts reads the stage, and formConfig.ts applies the fields to it.
import { useEffect, useState } from 'react';
import type { FormEvent } from 'react';
import { distributions } from '../../../engine/actions/ranges.ts';
import { isConfigError, parseConfig } from '../../../engine/config.ts';
import type { Config, ConfigError } from '../../../engine/config.ts';
import { deployments } from '../../../i18n/index.ts';
import type { Deployment, FormField } from '../../../i18n/index.ts';
import { controls, front, useStore } from '../../store/index.ts';
import { checkWorld } from '../../store/runs/worldCheck.ts';
import { ModalDialog } from '../../ui/dialogs/ModalDialog.tsx';
import { useWords } from '../../ui/words.tsx';
import { baseFor, configOf, fieldsByDeployment, initialText, persistenceChoices } from './formConfig.ts';
import type { ChosenZones, Edits, NumberField } from './formConfig.ts';
import { worldOnStage } from '../../../design/stageWorld.ts';
import { ZoneChoice } from './ZoneChoice.tsx';

const VISIBLE_FIELD_COUNT = 4;

/** Resolves with the world on the stage, or with the default one if no run can answer. */
async function readStage(): Promise<Config> {
  const isBroken = useStore.getState().problem?.kind === 'panic';
  const snapshot = isBroken ? null : await controls.query(front, { kind: 'deployment' });
  return snapshot ? worldOnStage(snapshot) : (parseConfig({}) as Config);
}

export function ConfigDialog() {
  const { slotless, labels } = useWords();
  const [stage, setStage] = useState<Config | null>(null);
  useEffect(() => void readStage().then(setStage), []);
  return (
    <ModalDialog title={slotless.labels.own}>
      {stage ? <ConfigForm stage={stage} /> : <p className="muted">{labels.page.loading}</p>}
    </ModalDialog>
  );
}

function useConfigForm(stage: Config) {
  const [deployment, setDeployment] = useState<Deployment>(stage.deployment);
  const [edits, setEdits] = useState<Edits>({});
  const [zones, setZones] = useState<ChosenZones>({});
  const [refused, setRefused] = useState<ConfigError | null>(null);
  const base = baseFor(stage, deployment);
  const config = configOf(base, edits, zones);
  const choose = (chosen: string): void => {
    setDeployment(chosen as Deployment);
    setEdits(({ persistence }) => (persistence ? { persistence } : {}));
    setZones({});
    setRefused(null);
  };
  const edit = (field: FormField, text: string): void => {
    setEdits({ ...edits, [field]: text });
    if (field === 'zones') setZones({});
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (isConfigError(config)) return setRefused(config);
    const seed = useStore.getState().run?.seed ?? 7;
    const error = checkWorld({ config, seed }) ?? controls.openConfig(config, seed);
    setRefused(error);
    if (error) controls.dismissProblem();
    else event.currentTarget.closest('dialog')?.close();
  };
  const textOf = (field: FormField): string => edits[field] ?? initialText(field, base);
  const place = (server: string, zone: string): void => setZones({ ...zones, [server]: zone });
  return { deployment, config, refused, textOf, choose, edit, place, submit };
}

function ConfigForm({ stage }: { readonly stage: Config }) {
  const { slotless, trouble } = useWords();
  const { labels } = slotless;
  const { deployment, config, refused, textOf, choose, edit, place, submit } = useConfigForm(stage);
  const fields = fieldsByDeployment[deployment];
  const refusedAt = fields.findIndex((field) => field === refused?.field);
  const renderField = (field: NumberField) => (
    <Field
      key={field}
      name={field}
      value={textOf(field)}
      refused={refused?.field === field ? trouble.configRefused(refused) : null}
      noteId={field === 'masters' ? 'config-masters' : undefined}
      onChange={(text) => edit(field, text)}
    />
  );
  return (
    <form className="config" onSubmit={submit} noValidate>
      <RadioGroup
        name="deployment"
        legend={labels.deployment}
        choices={deployments.map((each) => [each, labels.deployments[each].name])}
        chosen={deployment}
        onChoose={choose}
      />
      <RadioGroup
        name="persistence"
        legend={labels.fields.persistence}
        choices={persistenceChoices.map((disk) => [disk, labels.persistence[disk]])}
        chosen={textOf('persistence')}
        onChoose={(disk) => edit('persistence', disk)}
      />
      {fields.slice(0, VISIBLE_FIELD_COUNT).map(renderField)}
      <FewMastersNote isShown={deployment === 'cluster' && ['1', '2'].includes(textOf('masters').trim())} />
      {!isConfigError(config) && <ZoneChoice config={config} onChoose={place} />}
      {/* An error must be visible, so it expands this section. */}
      <details
        className="config-more"
        ref={(fold) => (refusedAt >= VISIBLE_FIELD_COUNT ? fold?.setAttribute('open', '') : undefined)}
      >
        <summary>{labels.moreSettings}</summary>
        <div className="config">
          {fields.slice(VISIBLE_FIELD_COUNT).map(renderField)}
          <DistributionSelect
            value={textOf('distribution')}
            onChange={(text) => edit('distribution', text)}
          />
        </div>
      </details>
      {refused && refusedAt < 0 && (
        <p className="refused" role="alert">
          {trouble.configRefused(refused)}
        </p>
      )}
      <button type="submit" className="primary">
        {labels.start}
      </button>
    </form>
  );
}

function FewMastersNote({ isShown }: { readonly isShown: boolean }) {
  const { labels } = useWords().slotless;
  return (
    <p id="config-masters" className={isShown ? 'config-note' : 'unseen'} role="status">
      {isShown && labels.fewMasters}
    </p>
  );
}

function DistributionSelect({ value, onChange }: Pick<FieldProps, 'value' | 'onChange'>) {
  const { labels } = useWords().slotless;
  return (
    <label>
      {labels.fields.distribution}
      <select value={value} onChange={({ target }) => onChange(target.value)}>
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
  readonly onChoose: (value: string) => void;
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
            checked={value === chosen}
            onChange={() => onChoose(value)}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

interface FieldProps {
  readonly name: NumberField;
  readonly value: string;
  readonly refused: string | null;
  /** The id of an element that comments on the value. */
  readonly noteId: string | undefined;
  readonly onChange: (text: string) => void;
}

function Field({ name, value, refused, noteId, onChange }: FieldProps) {
  const id = `refused-${name}`;
  return (
    <label>
      {useWords().slotless.labels.fields[name]}
      <input
        name={name}
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={refused !== null}
        aria-describedby={refused === null ? noteId : id}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
      {refused !== null && (
        <span id={id} className="refused" role="alert">
          {refused}
        </span>
      )}
    </label>
  );
}
