// The details of a slot range: its master, replicas and key count, and the form that moves slots.
import { SlotsForm } from '../network/forms';
import { rangesText, stretchOf } from '../../../story/headline/details';
import { controls } from '../../store';
import { useLook } from '../../ui/look';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

const SLOTS = 16_384;

export function OneStretch({ slots }: { readonly slots: readonly [first: number, last: number] }) {
  const { says, slots: texts } = useWords().details;
  const { number } = useWords();
  const ring = useRunState((state) => state.ring);
  const nodes = useRunState((state) => state.nodes);
  const map = useLook({ kind: 'slots' });
  const { slots: range, owner, blocker, readsFail, replicas, keys } = stretchOf(slots, { ring, nodes }, map);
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
      <dl className="facts">
        <div>
          <dt>{texts.replicas}</dt>
          <dd>{replicas.join(', ') || '–'}</dd>
        </div>
        <div>
          <dt>{texts.keys}</dt>
          <dd>{keys === null ? '–' : number(keys)}</dd>
        </div>
        <div>
          <dt>{texts.share}</dt>
          <dd>{number(((last - first + 1) / SLOTS) * 100)} %</dd>
        </div>
      </dl>
      <SlotsForm />
    </>
  );
}
