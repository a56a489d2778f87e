// All worlds in one place: the version, four deployments with what each survives, every preset, and a form.
import { deployments } from '../../../i18n';
import type { Deployment, PresetName } from '../../../i18n';
import { deploymentOf, presets } from '../../../runs/share/presets';
import { controls, useStore } from '../../store';
import { DialogFrame } from '../../ui/DialogFrame';
import { useDialogs } from '../../ui/dialogs';
import { useWords } from '../../ui/words';
import { deployed } from './deployed';
import { VersionChoice } from './VersionChoice';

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
          const opening =
            running === deployment ? null : deployed(deployment, useStore.getState(), controls.nextVersion());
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

export function WorldsDialog() {
  const { slotless } = useWords();
  const { open } = useDialogs();
  return (
    <DialogFrame title={slotless.labels.worlds} wide>
      <VersionChoice />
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
