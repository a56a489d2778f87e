// The Compare tool. It offers a second world to run beside the current one: another branch or version, a
// suggested pair, one changed setting, or any preset.
import { useState } from 'react';
import type { FormEvent } from 'react';
import { configAtStart, versionedIn } from '../../../engine/config.ts';
import { versionName, versions } from '../../../engine/versions/index.ts';
import type { Version } from '../../../engine/versions/index.ts';
import type { CompareTexts } from '../../../i18n/index.ts';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { onVersion, otherWorld, pairs, versionsOfPreset } from '../../../runs/scenarios/compared.ts';
import type { PairName } from '../../../runs/scenarios/compared.ts';
import {
  presetNamed,
  presetNames,
  runsOn,
  versioned,
  withKeyNames,
} from '../../../runs/scenarios/presets.ts';
import type { PresetName } from '../../../runs/scenarios/presets.ts';
import { varied, variantsOf } from '../../../runs/scenarios/variants.ts';
import type { Variant } from '../../../runs/scenarios/variants.ts';
import { controls, useStore } from '../../store/index.ts';
import type { RunInfo } from '../../store/index.ts';
import { FoldableSection } from '../../ui/controls/FoldableSection.tsx';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { branchName, toBranchTree } from '../time/actionText.ts';
import { openBeside } from '../worlds/openBeside.ts';
import { sentinelOrCluster } from '../../../runs/scenarios/sentinelOrCluster.ts';
import { nextVersion } from '../../store/runs/opening.ts';
import { checkWorld } from '../../store/runs/worldCheck.ts';
import { compareWithCurrent, compareWorlds } from '../../store/runs/comparing.ts';
import { Select } from '../../ui/controls/inputs.tsx';

const pairNames = ['sentinelCluster', ...Object.keys(pairs)] as PairName[];

function compareSentinelWithCluster(): void {
  const version = nextVersion();
  compareWorlds(...sentinelOrCluster(version && { version }));
  controls.showPanel('story');
}

/** Opens both presets of a suggested pair, with the current seed and version. */
function compareSuggestedPair(pair: PairName, { seed, config }: RunInfo): void {
  if (pair === 'sentinelCluster') return compareSentinelWithCluster();
  const [name, choice] = pairs[pair];
  const preset = presetNamed(name);
  const first = preset && {
    ...versioned(withKeyNames(preset), preset.config.version ?? config.version),
    seed,
    preset: name,
  };
  const other = first && otherWorld(choice, first);
  if (first && other && !checkWorld(first) && !checkWorld(other))
    compareWorlds(first, { ...other, from: first.from });
}

function compareWithVariant({ config, seed }: RunInfo, variant: Variant): void {
  const opened = controls.currentOpening();
  if (opened) openBeside({ ...opened, config: varied(configAtStart(config), variant), seed, preset: null });
}

function compareWithVersion({ config, seed }: RunInfo, version: Version): void {
  const opened = controls.currentOpening();
  if (opened) openBeside(onVersion({ ...opened, config: configAtStart(config), seed }, version));
}

function compareWithPreset(run: RunInfo, name: PresetName): void {
  const opened = controls.currentOpening();
  const other = opened && otherWorld(name, { ...opened, ...run, config: configAtStart(run.config) });
  if (other) openBeside(other);
}

interface Props {
  readonly texts: CompareTexts;
  readonly run: RunInfo;
}

function OtherPresetForm({ texts, run }: Props) {
  const { scenarios } = useWords();
  const names: readonly PresetName[] = presetNames.filter((name) => name !== run.preset);
  const [choice, setChoice] = useState(names[0]);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (choice) compareWithPreset(run, choice);
  };
  return (
    <form className="compare-other" onSubmit={submit}>
      <label className="field">
        {texts.world}
        <Select
          options={names.map((name) => [name, scenarios[name].title])}
          value={choice}
          onChange={setChoice}
        />
      </label>
      <button type="submit">{texts.start}</button>
    </form>
  );
}

/** A button for each other branch of the run. Renders nothing while there is only one. */
function OtherBranches({ texts }: Pick<Props, 'texts'>) {
  const words = useWords();
  const branches = useStore((state) => state.branches);
  const tree = toBranchTree(branches);
  const others = tree.all.filter(({ id }) => id !== branches.current);
  if (others.length === 0) return null;
  return (
    <section>
      <h3>{texts.branch}</h3>
      <div className="compare-variants">
        {others.map((branch) => (
          <button key={branch.id} type="button" onClick={() => compareWithCurrent(branch)}>
            {words.time.compareOf(branchName({ words, texts: words.time }, tree, branch))}
          </button>
        ))}
      </div>
    </section>
  );
}

function OtherVersions({ texts, run }: Props) {
  const world = useStore(({ opened }) => opened?.world);
  const presetVersions = world ? versionsOfPreset(world) : [];
  const others = versions.filter(
    (version) =>
      runsOn(presetNamed(run.preset ?? ''), version) &&
      !presetVersions.includes(version) &&
      versionedIn(run.config).some((each) => each.version !== version),
  );
  return (
    <section>
      <h3>{texts.version}</h3>
      <div className="compare-variants">
        {others.map((version) => (
          <button key={version} type="button" onClick={() => compareWithVersion(run, version)}>
            {versionName(version)}
          </button>
        ))}
      </div>
    </section>
  );
}

function VariantChoices({ texts, run }: Props) {
  return (
    <>
      <section>
        <h3>{texts.setting}</h3>
        <p className="muted">{texts.settingHelp}</p>
        <div className="compare-variants">
          {variantsOf(configAtStart(run.config)).map((variant) => (
            <button key={variant} type="button" onClick={() => compareWithVariant(run, variant)}>
              {texts.variants[variant]}
              {variant === 'patient' && run.config.deployment === 'cluster' && texts.defaultMark}
            </button>
          ))}
        </div>
      </section>
      <FoldableSection id="compare others" name={texts.others}>
        {() => <OtherPresetForm texts={texts} run={run} />}
      </FoldableSection>
    </>
  );
}

/**
 * Lists the worlds that can be compared. The lab gets only its branches and the suggested pairs, because it
 * has no settings to change and its shell commands run nowhere else.
 */
function ComparisonChoices({ texts, run }: Props) {
  const isServed = useIsServed();
  return (
    <>
      <p className="muted compare-lead">{isServed ? texts.leadServed : texts.lead}</p>
      <OtherBranches texts={texts} />
      {!run.config.lab && <OtherVersions texts={texts} run={run} />}
      <ul className="compare-pairs">
        {pairNames.map((pair) => (
          <li key={pair}>
            <button type="button" onClick={() => compareSuggestedPair(pair, run)}>
              <strong>{texts.pairs[pair].title}</strong>
              <span>{texts.pairs[pair].text}</span>
            </button>
          </li>
        ))}
      </ul>
      {!run.config.lab && <VariantChoices texts={texts} run={run} />}
    </>
  );
}

export function CompareTool() {
  const texts = compareTextsOf(useWords());
  const run = useStore((state) => state.run);
  return <div className="column compare-tool">{run && <ComparisonChoices texts={texts} run={run} />}</div>;
}
