// The switch for the Redis version in the catalogue, with a note on what limits the choice. The
// dialog stays open, so that a scenario can be chosen next.
import { useState } from 'react';
import type { ConfigError } from '../../../engine/config.ts';
import { versionName, versions } from '../../../engine/versions/index.ts';
import type { Version } from '../../../engine/versions/index.ts';
import { presetNamed, runsOn } from '../../../runs/scenarios/presets.ts';
import { controls, defaultPanelOf, useStore } from '../../store/index.ts';
import { countChangedActions, chosenVersion } from '../../store/runs/version.ts';
import { useWords } from '../../ui/words.tsx';
import { checkWorld } from '../../store/runs/worldCheck.ts';
import { comparedBranch, isComparing, useOpenRuns } from '../../store/runs/openRuns.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from '../catalogue/catalogue.css?inline';

addStyles(styles);

export function VersionChoice() {
  const { labels, slotless, trouble } = useWords();
  const texts = slotless.labels.version;
  const world = useStore(({ opened }) => opened?.world);
  const currentVersion = useStore(chosenVersion);
  const comparison = useOpenRuns(
    (runs) => isComparing(runs) && (comparedBranch(runs) === null ? 'twoWorlds' : 'twoBranches'),
  );
  const [refused, setRefused] = useState<ConfigError | null>(null);
  const [changedActionCount, setChangedActionCount] = useState(0);
  const preset = presetNamed(world?.preset ?? '');
  const isInLesson = defaultPanelOf(world) === 'lesson';
  const limit = preset?.isUpgrade ? texts.upgrade : preset?.isAtomic && texts.atomic;
  const help = [limit, comparison && texts[comparison]].filter(Boolean).join(' ');

  function choose(version: Version): void {
    const error = controls.reopenOnVersion(version, checkWorld);
    if (error) controls.dismissProblem();
    setRefused(error);
    const reopened = controls.currentOpening();
    setChangedActionCount(world && reopened && !error ? countChangedActions(world, reopened) : 0);
  }

  if (isInLesson) return null; // a lesson keeps its version
  return (
    <>
      <div
        className="segmented world-versions"
        role="radiogroup"
        aria-label={comparison === 'twoWorlds' ? texts.ofA : labels.page.version}
        aria-describedby="version-help"
      >
        {versions.map((version) => (
          <label key={version} data-checked={version === currentVersion}>
            <input
              type="radio"
              name="version"
              value={version}
              checked={version === currentVersion}
              disabled={!runsOn(preset, version)}
              onChange={() => choose(version)}
            />
            <span>{versionName(version)}</span>
          </label>
        ))}
      </div>
      {refused && (
        <p className="refused" role="alert">
          {trouble.configRefused(refused)}
        </p>
      )}
      {changedActionCount > 0 && currentVersion && (
        <p role="alert">{texts.changed(changedActionCount, versionName(currentVersion))}</p>
      )}
      <p className="muted" id="version-help" hidden={help === ''}>
        {help}
      </p>
    </>
  );
}
