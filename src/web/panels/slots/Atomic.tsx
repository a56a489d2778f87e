// The choice between a reshard and an atomic migration, and the migrations that can be cancelled.
import { cancelOrder, migratesAtomically } from '../../../engine/versions';
import type { SlotTexts } from '../../../i18n';
import type { ServerView } from '../../../story/state/run';
import { useAtomicMoves } from '../../store/atomicMoves';
import { takeStep } from '../act/carryOut';

interface Props {
  readonly servers: readonly ServerView[];
  readonly texts: SlotTexts;
}

/** Each is shown at the end that can cancel it. */
const cancellable = (servers: Props['servers']) =>
  servers.flatMap((node) =>
    (node.process === 'up' ? (node.migrations ?? []) : []).flatMap(({ end, peer, slots }) => {
      const other = servers.find(({ name }) => name === peer) ?? node;
      const [source, target] = end === 'source' ? [node, other] : [other, node];
      const order = cancelOrder(source, target);
      return order.id === node.name ? [{ key: slots.join(), from: source.name, to: target.name, order }] : [];
    }),
  );

export function Atomic({ servers, texts }: Props) {
  const isChosen = useAtomicMoves((state) => state.isChosen);
  if (servers.filter((node) => migratesAtomically(node, node)).length < 2) return null;
  return (
    <label className="check">
      <input
        type="checkbox"
        checked={isChosen}
        onChange={({ target }) => useAtomicMoves.setState({ isChosen: target.checked })}
      />
      {texts.atomically}
    </label>
  );
}

/** They stand after the button that moves, so that a second click on that one cancels nothing. */
export function Cancels({ servers, texts }: Props) {
  return cancellable(servers).map(({ key, from, to, order }) => (
    <button key={key} type="button" onClick={() => takeStep([{ type: 'command', ...order }])}>
      {texts.cancel(from, to)}
    </button>
  ));
}
