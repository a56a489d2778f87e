// What the page adds while it compares two worlds: the second scene, a heading for each world, the result, and
// the switch between their stories.
import { beside, controls, front } from '../../store/index.ts';
import type { RunStores } from '../../store/index.ts';
import { updatePair, useChosenRun, useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { RunStoresContext } from '../../ui/run/runStores.tsx';
import { Scene } from '../stage/Scene.tsx';
import { useWords } from '../../ui/words.tsx';
import { Result } from './Result.tsx';
import { WorldLetter, bothStores, useComparedWorldName } from '../worlds/comparedWorlds.tsx';
import { WhyDifferent } from './WhyDifferent.tsx';
import { terminalTextsOf } from '../../../i18n/lazy/terminal.ts';
import { compareTextsOf } from '../../../i18n/lazy/compare.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './result.css?inline';

addStyles(styles);

export { ResultLine } from './ResultLine.tsx';

/** The heading with the name of world A, the page's main world. It is shown only during a comparison. */
export function MainWorldHeading() {
  return <WorldHeading stores={front} />;
}

function WorldHeading({ stores }: { readonly stores: RunStores }) {
  return (
    <h2 className="world-name">
      <WorldLetter of={stores} /> {useComparedWorldName(stores)}
    </h2>
  );
}

/** The scene of world B, which offers no actions, and the result below both. */
export function ComparedScene() {
  return (
    <>
      <RunStoresContext value={beside}>
        <section className="other-pane" aria-label={useComparedWorldName(beside)}>
          <Scene fallen={[]} name={<WorldHeading stores={beside} />} acts={false} />
        </section>
      </RunStoresContext>
      <Result />
    </>
  );
}

/** What follows the story, in place of the counters of a single world. */
export function ComparisonFoot() {
  const { compare } = useWords();
  const isStopInGuide = useReplayedMitigation() !== null;
  if (isStopInGuide) return null;
  return (
    <div className="both">
      <WhyDifferent />
      <button type="button" className="link" onClick={controls.stopComparing}>
        {compare.stop}
      </button>
    </div>
  );
}

/**
 * Radio buttons that choose which of the two worlds the story shows. With `isTerminal`, they choose whose
 * replies the terminal shows.
 */
export function ComparedRunSwitch({ isTerminal = false }: { readonly isTerminal?: boolean }) {
  const stores = useChosenRun();
  const texts = compareTextsOf(useWords());
  const terminal = terminalTextsOf(useWords());
  const names = [useComparedWorldName(front), useComparedWorldName(beside)];
  return (
    <fieldset className="whose">
      {isTerminal ? <legend>{terminal.whose}</legend> : <legend className="unseen">{texts.whose}</legend>}
      {bothStores.map((each, at) => (
        <label key={at} data-chosen={each === stores}>
          <input
            type="radio"
            name="whose"
            checked={each === stores}
            onChange={() => updatePair({ chosen: each })}
          />
          <WorldLetter of={each} /> <span className="whose-name">{names[at]}</span>
        </label>
      ))}
    </fieldset>
  );
}
