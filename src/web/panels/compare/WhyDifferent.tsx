// One sentence that explains which rule made two Redis versions end differently, or why two worlds do not
// differ.
import { useMemo } from 'react';
import { differenceOf, isSameFailover } from '../../../story/headline/difference';
import { beside, front, useLiveOf, useStateOf } from '../../store';
import type { Live, RunInfo, RunStores } from '../../store';
import { useWords } from '../../ui/words';

const lostIn = ({ totals }: Live): number => totals.writesLost + totals.keysLost;
/**
 * Returns the time without service, rounded down to 0.1 s so that an outage does not recompute the sentence
 * for every frame.
 */
const unservedIn = ({ totals }: Live): number => totals.unserved - (totals.unserved % 100_000);

function useCompared(stores: RunStores) {
  const notes = useStateOf(stores, (state) => state.notes);
  const nodes = useStateOf(stores, (state) => state.nodes);
  const lost = useLiveOf(stores, lostIn);
  const unserved = useLiveOf(stores, unservedIn);
  return useMemo(() => ({ notes, nodes, lost, unserved }), [notes, nodes, lost, unserved]);
}

/** Returns a run's seed and configuration, without any version, as one string that can be compared. */
const withoutVersion = (run: RunInfo | null): string =>
  JSON.stringify([run?.seed, run?.config], (key, value: unknown) => (key === 'version' ? undefined : value));

/** Whether both runs have the same configuration, seed and actions, including future actions. */
function useAreEqual(): boolean {
  const first = useInputs(front);
  const second = useInputs(beside);
  return first !== null && first === second;
}

/** Returns a run's seed, configuration and actions as one string that can be compared. */
function useInputs(stores: RunStores): string | null {
  const run = useStateOf(stores, (state) => state.run);
  const actions = useStateOf(stores, ({ strip }) => strip.actions);
  return useMemo(
    () => run && JSON.stringify([run.seed, run.config, actions.map(({ at, action }) => [at, action])]),
    [run, actions],
  );
}

export function WhyDifferent() {
  const texts = useWords().compare;
  const areEqual = useAreEqual();
  const first = useStateOf(front, ({ run }) => run);
  const second = useStateOf(beside, ({ run }) => run);
  const isSameWorld = useMemo(() => withoutVersion(first) === withoutVersion(second), [first, second]);
  const firstOutcome = useCompared(front);
  const secondOutcome = useCompared(beside);
  const text = useMemo(() => {
    if (areEqual) return texts.equal;
    if (!isSameWorld) return null;
    const difference = differenceOf(firstOutcome, secondOutcome);
    return difference
      ? texts.why(difference)
      : isSameFailover(firstOutcome, secondOutcome) && texts.sameFailover;
  }, [areEqual, isSameWorld, firstOutcome, secondOutcome, texts]);
  return text && <p className="compare-why">{text}</p>;
}
