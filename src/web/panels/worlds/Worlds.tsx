// All worlds in one place: the version, four deployments with what each survives, their presets, two topics, and a form.
import { useState } from 'react';
import { deployments } from '../../../i18n';
import type { Deployment, PresetName } from '../../../i18n';
import { deploymentOf, presets } from '../../../runs/share/presets';
import { panelOf, controls, useStore } from '../../store';
import { DialogFrame } from '../../ui/DialogFrame';
import { useDialogs } from '../../ui/dialogs';
import { useWords } from '../../ui/words';
import { deployed } from './deployed';
import { VersionChoice } from './VersionChoice';

/** For each deployment, the usual world and one that shows its main risk or remedy. The others are behind "More". */
const featured: readonly PresetName[] = [
  'alone',
  'grow',
  'too-busy',
  'replicas',
  'stale-reads',
  'sentinel',
  'split-brain',
  'three-masters',
  'partition',
];

/** The whole list has these in a column of their own, and not below their deployment. */
const topics = [
  ['load', ['too-busy', 'too-big', 'scale-out', 'hot-key']],
  ['slots', ['hash-tags', 'reshard', 'atomic-migration']],
] as const;
const inTopics = new Set<PresetName>(topics.flatMap(([, names]) => names));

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
          controls.followKey(null); // its value stays behind
          if (panelOf(useStore.getState().settings) !== 'terminal') controls.show('story');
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

interface WorldProps {
  readonly deployment: Deployment;
  readonly isListed: (name: PresetName) => boolean;
}

function WorldChoice({ deployment, isListed }: WorldProps) {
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
          .filter((preset) => deploymentOf(preset) === deployment && isListed(preset.name))
          .map((preset) => (
            <PresetChoice key={preset.name} name={preset.name} />
          ))}
      </ul>
    </section>
  );
}

function Topics() {
  const { labels } = useWords().slotless;
  return (
    <div className="topics">
      {topics.map(([topic, names]) => (
        <section key={topic} aria-label={labels.topics[topic]}>
          <h3>{labels.topics[topic]}</h3>
          <ul className="presets">
            {names.map((name) => (
              <PresetChoice key={name} name={name} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

export function WorldsDialog() {
  const { slotless } = useWords();
  const { open } = useDialogs();
  const [showsAll, showAll] = useState(false);
  const chosen = useStore((state) => state.run?.preset);
  const hasTerminal = useStore((state) => !state.presenting);
  const isListed = (name: PresetName): boolean =>
    showsAll ? !inTopics.has(name) : name === chosen || featured.includes(name);
  return (
    <DialogFrame title={slotless.labels.worlds} wide className={showsAll ? 'all-worlds' : ''}>
      <VersionChoice />
      <div className="worlds">
        {deployments.map((deployment) => (
          <WorldChoice key={deployment} deployment={deployment} isListed={isListed} />
        ))}
        {showsAll && <Topics />}
      </div>
      <div className="worlds-own">
        <button type="button" aria-expanded={showsAll} onClick={() => showAll(!showsAll)}>
          {slotless.labels[showsAll ? 'fewerPresets' : 'morePresets']}
        </button>
        <button type="button" onClick={() => open('form')}>
          {slotless.labels.own} …
        </button>
        {hasTerminal && isListed('lab') && (
          <ul className="presets">
            <PresetChoice name="lab" />
          </ul>
        )}
      </div>
    </DialogFrame>
  );
}
