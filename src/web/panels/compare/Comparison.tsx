// What the page adds while it compares two worlds: the second scene, a heading for each world, a short table
// of metrics, and the switch between their stories.
import { beside, controls, front } from '../../store';
import type { RunStores } from '../../store';
import { chooseRun, useChosenRun } from '../../store/runs/chosenRun';
import { useReplayedMitigation } from '../../store/runs/mitigationReplay';
import { RunStoresContext } from '../../ui/runStores';
import { Counters, useHasCounted } from '../story/Counters';
import { Scene } from '../stage/Scene';
import { useWords } from '../../ui/words';
import { ComparedMetricCell, useAreInStep, useCostMetrics, useMetricLabels } from './ComparisonMetrics';
import { MitigationResult } from './MitigationResult';
import { WorldLetter, useComparedWorldName } from './worldNames';
import { WhyDifferent } from './WhyDifferent';
import { terminalTextsOf } from '../../../i18n/lazy/terminal';
import { compareTextsOf } from '../../../i18n/lazy/compare';
import { TableHead } from '../../ui/TableHead';

const bothStores = [front, beside] as const;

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

/** The scene of world B. It offers no actions. The verdict on a mitigation follows it. */
export function ComparedScene() {
  const mitigation = useReplayedMitigation();
  return (
    <RunStoresContext value={beside}>
      <section className="other-pane" aria-label={useComparedWorldName(beside)}>
        <Scene fallen={[]} name={<WorldHeading stores={beside} />} acts={false} />
      </section>
      {mitigation && <MitigationResult mitigation={mitigation} />}
    </RunStoresContext>
  );
}

/** A short table of the main metrics of both worlds. It replaces the counters of a single world. */
export function ComparisonSummary() {
  const labels = useMetricLabels();
  const words = useWords();
  const texts = compareTextsOf(words);
  const shown = useCostMetrics();
  const isStopInGuide = useReplayedMitigation() !== null;
  return (
    <div className="both">
      <table aria-label={texts.metrics}>
        <TableHead
          names={[
            <span key="name" className="unseen">
              {texts.world}
            </span>,
            ...shown.map((of) => labels[of]),
          ]}
        />
        <tbody>
          {bothStores.map((stores, at) => (
            <tr key={at}>
              <th scope="row">
                <WorldLetter of={stores} />
              </th>
              {shown.map((of) => (
                <ComparedMetricCell key={of} of={of} stores={stores} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <WhyDifferent />
      {!isStopInGuide && (
        <button type="button" className="link" onClick={controls.stopComparing}>
          {words.compare.stop}
        </button>
      )}
    </div>
  );
}

function WorldCounters({ stores }: { readonly stores: RunStores }) {
  const texts = compareTextsOf(useWords());
  const counters = useHasCounted() ? <Counters max={2} /> : texts.nothingCounted;
  return (
    <div className="world-counters">
      <WorldLetter of={stores} /> {useAreInStep() ? counters : '…'}
    </div>
  );
}

/** A line for each world with its counters, for the foot of a phone. */
export function ComparedCounters() {
  return (
    <div>
      {bothStores.map((stores, at) => (
        <RunStoresContext key={at} value={stores}>
          <WorldCounters stores={stores} />
        </RunStoresContext>
      ))}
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
          <input type="radio" name="whose" checked={each === stores} onChange={() => chooseRun(each)} />
          <WorldLetter of={each} /> <span className="whose-name">{names[at]}</span>
        </label>
      ))}
    </fieldset>
  );
}
