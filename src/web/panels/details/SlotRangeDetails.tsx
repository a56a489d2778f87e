// The details of a slot range: its master, replicas and key count, and the form that moves slots.
import { SlotsFormSection } from '../network/formSections.tsx';
import { rangesText, slotRangeInfoOf } from '../../../story/state/details.ts';
import { controls } from '../../store/index.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { detailsTextsOf } from '../../../i18n/lazy/details.ts';
import { FactList } from './FactList.tsx';

const SLOTS = 16_384;

export function SlotRangeDetails({ slots }: { readonly slots: readonly [first: number, last: number] }) {
  const { says, slots: texts } = detailsTextsOf(useWords());
  const { number } = useWords();
  const ring = useRunState((state) => state.ring);
  const nodes = useRunState((state) => state.nodes);
  const map = useQuery({ kind: 'slots' });
  const {
    slots: range,
    owner,
    blocker,
    readsFail,
    replicas,
    keys,
  } = slotRangeInfoOf(slots, { ring, nodes }, map);
  const [first, last] = range;
  return (
    <>
      <h2>{says.slots(rangesText([range]), owner, blocker, readsFail)}</h2>
      <div className="details-actions">
        {owner !== null && (
          <button type="button" onClick={() => controls.select(owner)}>
            {owner}
          </button>
        )}
      </div>
      <FactList
        facts={[
          [texts.replicas, replicas.join(', ') || '–'],
          [texts.keys, keys === null ? '–' : number(keys)],
          [texts.share, `${number(((last - first + 1) / SLOTS) * 100)} %`],
        ]}
      />
      <SlotsFormSection />
    </>
  );
}
