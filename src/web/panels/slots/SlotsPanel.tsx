// A table of each master's slots, with the form that moves them.
import { useMemo, useState } from 'react';
import { slotsText } from '../../../i18n/index.ts';
import type { SlotTexts } from '../../../i18n/index.ts';
import { controls } from '../../store/index.ts';
import type { SlotMap } from '../../store/index.ts';
import { isServer } from '../../../story/state/servers.ts';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { summarizeOwnership, moveArgv, listOpenSlotMoves, rangesToMove } from './owners.ts';
import type { SlotOwnership, SlotMoveRequest } from './owners.ts';
import { ReshardForm } from './ReshardForm.tsx';
import type { Order } from '../../../engine/versions/migrationOrder.ts';
import { atomicMoveAction } from '../../../offers/gestures/gestures.ts';
import { cliProgramName } from '../../../offers/actions/shellLines.ts';
import type { ServerView } from '../../../story/state/run.ts';
import { useAtomicMoves } from '../../store/actions/atomicMoves.ts';
import { AtomicMigrationCheckbox, CancelMigrationButtons } from './AtomicMigration.tsx';
import { performAndFocus } from '../act/performOffer.ts';
import { TableHead } from '../../ui/controls/TableHead.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './slots.css?inline';

addStyles(styles);

const rangeText = ([first, last]: readonly [number, number]): string =>
  first === last ? `${first}` : `${first}-${last}`;

interface TableProps {
  readonly map: SlotOwnership;
  readonly open: SlotMap['open'];
  readonly texts: SlotTexts;
}

function SlotOwnersTable({ map: { owners, unowned }, open, texts }: TableProps) {
  const { number } = useWords();
  const nodes = useRunState((state) => state.nodes);
  return (
    <>
      <table className="slots-table" aria-label={texts.table}>
        <TableHead
          names={[texts.columns.owner, texts.columns.slots]}
          figures={[texts.columns.count, texts.columns.keys]}
        />
        <tbody>
          {owners.map(({ name, shard, ranges, count, keys }) => (
            <tr key={name} data-owner={name}>
              <th scope="row">
                <span className={`slots-hue hs-hue-${shard % 8}`} /> {keys === null ? texts.dead(name) : name}
              </th>
              <td>{slotsText(ranges)}</td>
              <td className="figure">{number(count)}</td>
              <td className="figure">{keys === null ? '–' : number(keys)}</td>
            </tr>
          ))}
          {unowned.count > 0 && (
            <tr>
              <th scope="row">{texts.nobody}</th>
              <td>{slotsText(unowned.ranges)}</td>
              <td className="figure">{number(unowned.count)}</td>
              <td className="figure">–</td>
            </tr>
          )}
        </tbody>
      </table>
      {nodes
        .filter(isServer)
        .map(({ name, claims }) =>
          claims?.length ? (
            <p key={name}>{texts.claims(name, slotsText(claims.map(rangeText).join(',')))}</p>
          ) : null,
        )}
      {listOpenSlotMoves(open).map((move) => (
        <p key={move.join()}>{texts.open(...move)}</p>
      ))}
    </>
  );
}

interface BodyProps {
  readonly slotMap: SlotMap;
  readonly texts: SlotTexts;
}

/**
 * Returns `send`, which starts a slot move, and the last move sent. `order` is its command if it was an
 * atomic migration.
 */
function useSlotMove(map: SlotOwnership, servers: readonly ServerView[]) {
  const isAtomic = useAtomicMoves((state) => state.isChosen);
  const [order, setOrder] = useState<Order | null>(null);
  const [sent, setSent] = useState<SlotMoveRequest | null>(null);
  const send = (move: SlotMoveRequest) => {
    const ranges = rangesToMove(map, move);
    const atomic = isAtomic ? atomicMoveAction({ ...move, ranges }, { servers }) : null;
    if (atomic) performAndFocus([atomic]);
    else controls.runClusterCli(moveArgv(move));
    setOrder(atomic);
    setSent(move);
  };
  return { sent, order, send };
}

/** Shows the commands of a move: the redis-cli line for a count, or the commands per slot for a range. */
function SentCommands({ move, texts }: { readonly move: SlotMoveRequest; readonly texts: SlotTexts }) {
  const { from, to, range } = move;
  const cli = useRunState(({ run }) => cliProgramName(run?.config ?? null));
  const lines = range
    ? [
        `${to}> CLUSTER SETSLOT <slot> IMPORTING <id of ${from}>`,
        `${from}> CLUSTER SETSLOT <slot> MIGRATING <id of ${to}>`,
        `${from}> CLUSTER GETKEYSINSLOT <slot> 1`,
        `${from}> MIGRATE <address of ${to}> "" 0 60000 KEYS <key>`,
        `${to}, ${from}, …> CLUSTER SETSLOT <slot> NODE <id of ${to}>`,
      ]
    : [`${cli} --cluster ${moveArgv(move).join(' ')}`];
  return (
    <div className="slots-sent" role="status">
      {range ? texts.sentEach(slotsText(rangeText(range)), from) : texts.sent}
      {lines.map((line) => (
        <code key={line}>{line}</code>
      ))}
    </div>
  );
}

function Body({ slotMap, texts }: BodyProps) {
  const nodes = useRunState((state) => state.nodes);
  const servers = useMemo(() => nodes.filter(isServer), [nodes]);
  const map = useMemo(() => summarizeOwnership(slotMap, servers), [slotMap, servers]);
  const { sent, order, send } = useSlotMove(map, servers);
  const masters = nodes.filter(({ role, process }) => role === 'master' && process === 'up');
  return (
    <>
      <section>
        <SlotOwnersTable map={map} open={slotMap.open} texts={texts} />
      </section>
      <ReshardForm
        texts={texts}
        map={map}
        onMove={send}
        masters={masters.map(({ name }) => name)}
        after={<CancelMigrationButtons servers={servers} texts={texts} />}
      >
        <AtomicMigrationCheckbox servers={servers} texts={texts} />
      </ReshardForm>
      {sent && !order && <SentCommands move={sent} texts={texts} />}
      {order && (
        <div className="slots-sent" role="status">
          {texts.sent}
          <code>{`${order.id}> ${order.argv.join(' ')}`}</code>
        </div>
      )}
    </>
  );
}

export function SlotsPanel() {
  const texts = useWords().slots;
  const slotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  const slotMap = useQuery(slotted ? { kind: 'slots' } : null);
  if (!slotMap) return null;
  return (
    <div className="column slots">
      <Body slotMap={slotMap} texts={texts} />
    </div>
  );
}
