// The controls for atomic slot migration: the checkbox that chooses it instead of a reshard, and the Cancel
// buttons.
import { cancelOrder, migratesAtomically } from '../../../engine/versions/index.ts';
import type { SlotTexts } from '../../../i18n/index.ts';
import type { ServerView } from '../../../story/state/run.ts';
import { useAtomicMoves } from '../../store/actions/atomicMoves.ts';
import { performAndFocus } from '../act/performOffer.ts';
import { Checkbox } from '../../ui/controls/inputs.tsx';

interface Props {
  readonly servers: readonly ServerView[];
  readonly texts: SlotTexts;
}

/**
 * Returns the running migrations with the command that cancels each. A migration is listed once, for the node
 * that can cancel it.
 */
const cancellableMigrations = (servers: Props['servers']) =>
  servers.flatMap((node) =>
    (node.process === 'up' ? (node.migrations ?? []) : []).flatMap(({ end, peer, slots }) => {
      const other = servers.find(({ name }) => name === peer) ?? node;
      const [source, target] = end === 'source' ? [node, other] : [other, node];
      const order = cancelOrder(source, target);
      return order.id === node.name ? [{ key: slots.join(), from: source.name, to: target.name, order }] : [];
    }),
  );

export function AtomicMigrationCheckbox({ servers, texts }: Props) {
  const isChosen = useAtomicMoves((state) => state.isChosen);
  if (servers.filter((node) => migratesAtomically(node, node)).length < 2) return null;
  return (
    <Checkbox
      label={texts.atomically}
      checked={isChosen}
      onChange={(checked) => useAtomicMoves.setState({ isChosen: checked })}
    />
  );
}

/**
 * A Cancel button for each running migration. They come after the Move button, so that a double click on Move
 * cancels nothing.
 */
export function CancelMigrationButtons({ servers, texts }: Props) {
  return cancellableMigrations(servers).map(({ key, from, to, order }) => (
    <button key={key} type="button" onClick={() => performAndFocus([{ type: 'command', ...order }])}>
      {texts.cancel(from, to)}
    </button>
  ));
}
