// The radio buttons for the Redis version in the scenario dialog, with a note on what limits the choice. The
// dialog stays open, so that a scenario can be chosen next.
import { useState } from 'react';
import type { ConfigError } from '../../../engine/config';
import { versionName, versions } from '../../../engine/versions';
import type { Version } from '../../../engine/versions';
import { presetNamed, runsOn } from '../../../runs/share/presets';
import { controls, defaultPanelOf, useStore } from '../../store';
import { countChangedActions, chosenVersion } from '../../store/version';
import { useWords } from '../../ui/words';

export function VersionChoice() {
  const { labels, slotless, trouble } = useWords();
  const texts = slotless.labels.version;
  const world = useStore(({ opened }) => opened?.world);
  const currentVersion = useStore(chosenVersion);
  const comparison = useStore(
    ({ comparing, compared }) => comparing && (compared === null ? 'twoWorlds' : 'twoBranches'),
  );
  const [refused, setRefused] = useState<ConfigError | null>(null);
  const [changedActionCount, setChangedActionCount] = useState(0);
  const preset = presetNamed(world?.preset ?? '');
  const isInLesson = defaultPanelOf(world) === 'lesson';
  const limit = preset?.isUpgrade ? texts.upgrade : preset?.isAtomic && texts.atomic;
  const help = isInLesson ? texts.lesson : [limit, comparison && texts[comparison]].filter(Boolean).join(' ');

  function choose(version: Version): void {
    const error = controls.reopenOnVersion(version);
    if (error) controls.dismissProblem();
    setRefused(error);
    const reopened = controls.currentOpening();
    setChangedActionCount(world && reopened && !error ? countChangedActions(world, reopened) : 0);
  }

  return (
    <>
      <fieldset className="world-versions" aria-describedby="version-help">
        <legend>{comparison === 'twoWorlds' && !isInLesson ? texts.ofA : labels.page.version}</legend>
        {versions.map((version) => (
          <label key={version}>
            <input
              type="radio"
              name="version"
              value={version}
              checked={version === currentVersion}
              disabled={isInLesson || !runsOn(preset, version)}
              onChange={() => choose(version)}
            />
            {versionName(version)}
          </label>
        ))}
        {refused && (
          <p className="refused" role="alert">
            {trouble.configRefused(refused)}
          </p>
        )}
        {changedActionCount > 0 && currentVersion && (
          <p role="alert">{texts.changed(changedActionCount, versionName(currentVersion))}</p>
        )}
      </fieldset>
      <p className="muted" id="version-help" hidden={help === ''}>
        {help}
      </p>
    </>
  );
}
