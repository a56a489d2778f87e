// A piece of the ring: its master, its keys, and the way to the map of all slots.
import { slotsText } from '../../../i18n';
import { controls } from '../../store';
import type { SlotMap } from '../../store';
import { useLook } from '../../ui/look';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';

const SLOTS = 16_384;

/** The number of keys in a range of slots. */
function keysIn({ keys }: SlotMap, [first, last]: readonly [number, number]): number {
  let sum = 0;
  for (let at = 0; at < keys.length; at += 2) {
    const slot = keys[at] ?? 0;
    if (slot >= first && slot <= last) sum += keys[at + 1] ?? 0;
  }
  return sum;
}

export function OneStretch({ slots }: { readonly slots: readonly [first: number, last: number] }) {
  const { says, slots: texts } = useWords().details;
  const { number } = useWords();
  const segment = useRunState(({ ring }) =>
    ring.find(({ first, last }) => first <= slots[0] && last >= slots[0]),
  );
  const replicas = useRunState(({ nodes }) =>
    nodes
      .flatMap((node) =>
        node.role === 'replica' && node.master !== null && node.master === segment?.owner ? node.name : [],
      )
      .join(', '),
  );
  const map = useLook({ kind: 'slots' });
  const [first] = slots;
  const last = Math.min(slots[1], segment?.last ?? slots[1]); // the piece may have been split since it was selected
  const owner = segment?.owner ?? null;
  return (
    <>
      <h2>
        {says.slots(
          slotsText(first === last ? `${first}` : `${first}-${last}`),
          owner,
          segment?.blocker ?? null,
        )}
      </h2>
      <div className="details-actions">
        {owner !== null && (
          <button type="button" onClick={() => controls.select(owner)}>
            {owner}
          </button>
        )}
        <button type="button" onClick={() => controls.show('slots')}>
          {texts.map}
        </button>
      </div>
      <dl className="facts">
        <div>
          <dt>{texts.replicas}</dt>
          <dd>{replicas || '–'}</dd>
        </div>
        <div>
          <dt>{texts.keys}</dt>
          <dd>{map && number(keysIn(map, [first, last]))}</dd>
        </div>
        <div>
          <dt>{texts.share}</dt>
          <dd>{number(((last - first + 1) / SLOTS) * 100)} %</dd>
        </div>
      </dl>
    </>
  );
}
