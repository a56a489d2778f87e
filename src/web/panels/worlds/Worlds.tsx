// All worlds in one place: the version, four deployments with what each survives, every preset, and a form.
import { useState } from 'react';
import { isConfigError, parseConfig, versionedIn } from '../../../engine/config';
import type { Config, ConfigError } from '../../../engine/config';
import { versionName, versions, versionsAmong } from '../../../engine/versions';
import { deployments } from '../../../i18n';
import type { Deployment, PresetName } from '../../../i18n';
import { versionsOfPreset } from '../../../runs/share/compared';
import { deploymentOf, presets } from '../../../runs/share/presets';
import { controls, useStore } from '../../store';
import { DialogFrame } from '../../ui/DialogFrame';
import { useDialogs } from '../../ui/dialogs';
import { useWords } from '../../ui/words';
import { deployed } from './deployed';

/** Closes the dialog by the element itself, so that the focus returns. */
const leave = (from: Element): void => from.closest('dialog')?.close();

function PresetChoice({ name }: { readonly name: PresetName }) {
  const { labels, slotless } = useWords();
  const chosen = useStore((state) => state.run?.preset);
  return (
    <li>
      <button
        type="button"
        aria-pressed={chosen === name}
        onClick={(event) => {
          controls.openPreset(name);
          leave(event.currentTarget);
        }}
      >
        <strong>{labels.presets[name]}</strong>
        <small>{slotless.labels.purposes[name]}</small>
      </button>
    </li>
  );
}

function WorldChoice({ deployment }: { readonly deployment: Deployment }) {
  const { slotless } = useWords();
  const running = useStore(({ run }) => (run?.config.lab ? null : run?.config.deployment));
  const { name, survives } = slotless.labels.deployments[deployment];
  return (
    <section className="world" aria-label={name}>
      <button
        type="button"
        aria-pressed={running === deployment}
        onClick={(event) => {
          const opening = running === deployment ? null : deployed(deployment, useStore.getState());
          if (opening) controls.open(opening);
          leave(event.currentTarget);
        }}
      >
        <strong>{name}</strong>
        <small>{survives}</small>
      </button>
      <ul className="presets" aria-label={`${name}: ${slotless.labels.presets}`}>
        {presets
          .filter((preset) => deploymentOf(preset) === deployment)
          .map((preset) => (
            <PresetChoice key={preset.name} name={preset.name} />
          ))}
      </ul>
    </section>
  );
}

/** The dialog stays open, so that a scenario can be chosen next. In a mixed world none is checked. */
function VersionChoice() {
  const { labels, trouble } = useWords();
  const world = useStore(({ opened }) => opened?.world);
  const [refused, setRefused] = useState<ConfigError | null>(null);
  const config = parseConfig({ ...(world?.config as Partial<Config>) });
  const listed = isConfigError(config) ? '' : versionsAmong(versionedIn(config)).join();
  const present = (world && versionsOfPreset(world).at(-1)) ?? listed;
  return (
    <fieldset className="world-versions">
      <legend>{labels.page.version}</legend>
      {versions.map((version) => (
        <label key={version}>
          <input
            type="radio"
            name="version"
            value={version}
            checked={version === present}
            onChange={() => {
              const error = controls.openAs(version);
              if (error) controls.dismissProblem();
              setRefused(error);
            }}
          />
          {versionName(version)}
        </label>
      ))}
      {refused && (
        <p className="refused" role="alert">
          {trouble.configRefused(refused)}
        </p>
      )}
    </fieldset>
  );
}

export function WorldsDialog() {
  const { slotless } = useWords();
  const { open } = useDialogs();
  return (
    <DialogFrame title={slotless.labels.worlds} wide>
      <VersionChoice />
      <p className="muted">{slotless.labels.keeps}</p>
      <div className="worlds">
        {deployments.map((deployment) => (
          <WorldChoice key={deployment} deployment={deployment} />
        ))}
      </div>
      <div className="worlds-own">
        <button type="button" onClick={() => open('form')}>
          {slotless.labels.own} …
        </button>
        <ul className="presets">
          <PresetChoice name="lab" />
        </ul>
      </div>
    </DialogFrame>
  );
}
