// A second world beside the page's own: its scene, the names of both, four figures of both, and the choice of whose
// story is shown.
import { beside, controls, front } from '../../store';
import type { RunStores } from '../../store';
import { chooseRun, useChosenRun } from '../../store/chosenRun';
import { RunStoresContext } from '../../ui/runStores';
import { Scene } from '../scene/Scene';
import { useWords } from '../../ui/words';
import { Metric, useCosts } from './AllMetrics';
import { Letter, useWorldName } from './names';
import { WhyDifferent } from './WhyDifferent';

const bothStores = [front, beside] as const;

/** The name of the page's own world, shown only while there are two. */
export function FrontName() {
  return <WorldName stores={front} />;
}

function WorldName({ stores }: { readonly stores: RunStores }) {
  return (
    <h2 className="world-name">
      <Letter of={stores} /> {useWorldName(stores)}
    </h2>
  );
}

export function OtherScene() {
  return (
    <RunStoresContext value={beside}>
      <section className="other-pane" aria-label={useWorldName(beside)}>
        <Scene fallen={[]} name={<WorldName stores={beside} />} acts={false} />
      </section>
    </RunStoresContext>
  );
}

/** Replaces the three figures of one world. */
export function MetricsOfBoth() {
  const { counters } = useWords().labels;
  const texts = useWords().compare;
  const shown = useCosts();
  return (
    <div className="both">
      <table aria-label={texts.metrics}>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">{texts.world}</span>
            </th>
            {shown.map((of) => (
              <th key={of} scope="col">
                {counters[of]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {bothStores.map((stores, at) => (
            <tr key={at}>
              <th scope="row">
                <Letter of={stores} />
              </th>
              {shown.map((of) => (
                <Metric key={of} of={of} stores={stores} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <WhyDifferent />
      <button type="button" className="quiet" onClick={controls.stopComparing}>
        {texts.stop}
      </button>
    </div>
  );
}

/** With `isTerminal`, it chooses whose answers a terminal shows. */
export function WhoseStory({ isTerminal = false }: { readonly isTerminal?: boolean }) {
  const stores = useChosenRun();
  const { compare: texts, terminal } = useWords();
  const names = [useWorldName(front), useWorldName(beside)];
  return (
    <fieldset className="whose">
      {isTerminal ? <legend>{terminal.whose}</legend> : <legend className="unseen">{texts.whose}</legend>}
      {bothStores.map((each, at) => (
        <label key={at} data-chosen={each === stores}>
          <input type="radio" name="whose" checked={each === stores} onChange={() => chooseRun(each)} />
          <Letter of={each} /> <span className="whose-name">{names[at]}</span>
        </label>
      ))}
    </fieldset>
  );
}
