// One sentence on the rule that has made two versions end differently, if one has.
import { useMemo } from 'react';
import { differenceOf } from '../../../scene/story/difference';
import { beside, front, useStateOf } from '../../store';
import type { RunInfo, RunStores } from '../../store';
import { useWords } from '../../ui/words';

function useCompared(stores: RunStores) {
  const notes = useStateOf(stores, (state) => state.notes);
  const nodes = useStateOf(stores, (state) => state.nodes);
  return useMemo(() => ({ notes, nodes }), [notes, nodes]);
}

const withoutVersion = (run: RunInfo | null): string =>
  JSON.stringify([run?.seed, run?.config], (key, value: unknown) => (key === 'version' ? undefined : value));

export function WhyDifferent() {
  const { why } = useWords().compare;
  const [own, other] = [useStateOf(front, ({ run }) => run), useStateOf(beside, ({ run }) => run)];
  const isSameWorld = useMemo(() => withoutVersion(own) === withoutVersion(other), [own, other]);
  const [a, b] = [useCompared(front), useCompared(beside)];
  const difference = useMemo(() => (isSameWorld ? differenceOf(a, b) : null), [isSameWorld, a, b]);
  return difference && <p className="compare-why">{why(difference)}</p>;
}
