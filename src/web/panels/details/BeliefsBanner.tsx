// The banner on the stage while it shows one process's beliefs: the process's name, the number of disputes,
// and a button to leave.
// Boundary: it polls the beliefs into the store while it is shown, and the stage draws them from there.
import { useEffect, useRef } from 'react';
import { controls } from '../../store/index.ts';
import type { RunStores } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { toBelievedFrame } from './believedFrame.ts';
import { useDisputes } from './useDisputes.ts';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './details.css?inline';

addStyles(styles);

const BELIEFS_POLL_MS = 200;

/** Polls the beliefs of the process `as`, and puts them into the store whenever they change. */
function useBeliefsInStore(as: string, stores: RunStores): void {
  const beliefs = useQuery({ kind: 'beliefs', as }, BELIEFS_POLL_MS);
  const run = useRunState((state) => state.run);
  const storedJson = useRef('');
  useEffect(() => {
    if (!beliefs || !run) return;
    const { at: _, ...withoutTime } = beliefs;
    const json = JSON.stringify(withoutTime);
    if (json === storedJson.current && stores.state.getState().belief) return;
    storedJson.current = json;
    controls.setBeliefs({ belief: toBelievedFrame(beliefs, run.processes.length) }, stores);
  }, [beliefs, stores, run]);
  useEffect(() => () => controls.setBeliefs({ belief: null }, stores), [stores]);
}

function BannerContent({ as }: { readonly as: string }) {
  const stores = useRunStores();
  const texts = detailsTextsOf(useWords()).beliefs;
  useBeliefsInStore(as, stores);
  const disputes = useDisputes();
  return (
    <div className="eyes">
      <p role="status">
        <strong>{texts.asSeen(as)}</strong>
        {disputes && disputes.disputes.length > 0 && <span> · {texts.differ(disputes.disputes.length)}</span>}
      </p>
      <button type="button" onClick={() => controls.showBeliefsOf(null, stores)}>
        {texts.leave} <kbd>Esc</kbd>
      </button>
    </div>
  );
}

export function BeliefsBanner() {
  const as = useRunState((state) => state.as);
  return as === null ? null : <BannerContent key={as} as={as} />;
}
