// All slots: the map, the same as a table, the slot of a key, and moving slots.
import { useMemo, useState } from 'react';
import { slotsText } from '../../../i18n';
import type { SlotTexts } from '../../../i18n';
import { controls } from '../../store';
import type { SlotMap } from '../../store';
import { isServer } from '../../../scene/diagram/servers';
import { useLook } from '../../ui/look';
import { useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { mapped, meant, moveArgv, openMoves, rangesIn } from './cells';
import type { Drag, Mapped } from './cells';
import { KeyFinder } from './KeyFinder';
import { SLOTS } from './paint';
import { Reshard } from './Reshard';
import { SlotCanvas } from './SlotCanvas';
import type { Order } from '../../../engine/versions/migrationOrder';
import { atomicMoveOf } from '../../../scene/offers/gestures';
import { cliIn } from '../../../scene/offers/typed';
import type { ServerView } from '../../../scene/run';
import { useAtomicMoves } from '../../store/atomicMoves';
import { Atomic, Cancels } from './Atomic';
import { takeStep } from '../act/carryOut';

const LOOK_EVERY_MS = 250;
const NONE: ReadonlySet<number> = new Set();

const rangeText = ([first, last]: readonly [number, number]): string =>
  first === last ? `${first}` : `${first}-${last}`;

interface TableProps {
  readonly map: Mapped;
  readonly open: SlotMap['open'];
  readonly texts: SlotTexts;
}

function Table({ map: { owners, unowned }, open, texts }: TableProps) {
  const { number } = useWords();
  const nodes = useRunState((state) => state.nodes);
  return (
    <>
      <table className="slots-table" aria-label={texts.table}>
        <thead>
          <tr>
            {(['owner', 'slots', 'count', 'keys'] as const).map((column) => (
              <th
                key={column}
                scope="col"
                className={column === 'count' || column === 'keys' ? 'figure' : undefined}
              >
                {texts.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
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
      {openMoves(open).map((move) => (
        <p key={move.join()}>{texts.open(...move)}</p>
      ))}
    </>
  );
}

interface BodyProps {
  readonly seen: SlotMap;
  readonly texts: SlotTexts;
}

/** The slots that are being moved, and the command that was sent. */
function useMoving(map: Mapped, servers: readonly ServerView[]) {
  const isAtomic = useAtomicMoves((state) => state.isChosen);
  const [order, setOrder] = useState<Order | null>(null);
  const [chosen, setChosen] = useState<Drag | null>(null);
  const [sent, setSent] = useState<Drag | null>(null);
  const move = (drag: Drag) => {
    const ranges = rangesIn(meant(map, drag));
    const atomic = isAtomic
      ? atomicMoveOf({ from: drag.from, to: drag.to ?? '', ranges }, { servers })
      : null;
    if (atomic) takeStep([atomic]);
    else controls.operate(moveArgv(drag));
    setOrder(atomic);
    setSent(drag);
    setChosen(null);
  };
  const onDrag = (drag: Drag | null, done: boolean) => {
    if (done && drag?.to) return move(drag);
    setChosen(done && drag?.count === 1 ? null : drag); // a click selects nothing
  };
  return { chosen, setChosen, sent, order, move, onDrag };
}

interface HintProps {
  readonly map: Mapped;
  readonly chosen: Drag | null;
  readonly pointed: number | null;
  readonly texts: SlotTexts;
}

/** The line below the map: what the drag would do, or what is under the pointer. */
function Hint({ map: { owners, cells }, chosen, pointed, texts }: HintProps) {
  const words = useWords();
  const said = (): string => {
    if (chosen && chosen.count > 1)
      return chosen.to
        ? texts.moving(chosen.count, chosen.from, chosen.to)
        : texts.chosen(chosen.count, chosen.from);
    if (pointed === null) return texts.hint;
    const owner = owners[cells.owner[pointed] ?? -1];
    if (!owner) return texts.slot(pointed, texts.nobody, null);
    if (owner.keys === null) return texts.slot(pointed, texts.dead(owner.name), null);
    return texts.slot(pointed, owner.name, words.number(cells.keys[pointed] ?? 0));
  };
  return <p className="muted">{said()}</p>;
}

/** The commands that are sent: redis-cli's line, or those for each slot. */
function Sent({ drag, texts }: { readonly drag: Drag; readonly texts: SlotTexts }) {
  const { from, to, range } = drag;
  const cli = useRunState(({ run }) => cliIn(run?.config ?? null));
  const lines = range
    ? [
        `${to}> CLUSTER SETSLOT <slot> IMPORTING <id of ${from}>`,
        `${from}> CLUSTER SETSLOT <slot> MIGRATING <id of ${to}>`,
        `${from}> CLUSTER GETKEYSINSLOT <slot> 1`,
        `${from}> MIGRATE <address of ${to}> "" 0 60000 KEYS <key>`,
        `${to}, ${from}, …> CLUSTER SETSLOT <slot> NODE <id of ${to}>`,
      ]
    : [`${cli} --cluster ${moveArgv(drag).join(' ')}`];
  return (
    <div className="slots-sent" role="status">
      {range ? texts.sentEach(slotsText(rangeText(range)), from) : texts.sent}
      {lines.map((line) => (
        <code key={line}>{line}</code>
      ))}
    </div>
  );
}

function Body({ seen, texts }: BodyProps) {
  const words = useWords();
  const nodes = useRunState((state) => state.nodes);
  const servers = useMemo(() => nodes.filter(isServer), [nodes]);
  const map = useMemo(() => mapped(seen, servers), [seen, servers]);
  const { chosen, setChosen, sent, order, move, onDrag } = useMoving(map, servers);
  const [pointed, setPointed] = useState<number | null>(null);
  const [found, setFound] = useState<number | null>(null);
  const marked = useMemo(() => ({ chosen: chosen ? meant(map, chosen) : NONE, found }), [map, chosen, found]);
  const masters = nodes.filter(({ role, process }) => role === 'master' && process === 'up');
  const summary = texts.summary(
    words.number(SLOTS - map.unowned.count),
    map.owners.length,
    map.cells.open.size,
  );
  const onMap = { map, marked, chosen, label: `${texts.map}: ${summary}`, onPoint: setPointed, onDrag };
  const onForm = { texts, map, chosen, choose: setChosen, move };
  return (
    <>
      <KeyFinder texts={texts} onFound={setFound} />
      <section aria-label={texts.map}>
        <SlotCanvas {...onMap} />
        <Hint map={map} chosen={chosen} pointed={pointed} texts={texts} />
      </section>
      <section>
        <Table map={map} open={seen.open} texts={texts} />
        <p className="muted">{texts.legend}</p>
      </section>
      <Reshard
        {...onForm}
        masters={masters.map(({ name }) => name)}
        after={<Cancels servers={servers} texts={texts} />}
      >
        <Atomic servers={servers} texts={texts} />
      </Reshard>
      {sent && !order && <Sent drag={sent} texts={texts} />}
      {order && (
        <div className="slots-sent" role="status">
          {texts.sent}
          <code>{`${order.id}> ${order.argv.join(' ')}`}</code>
        </div>
      )}
    </>
  );
}

export function SlotsTool() {
  const texts = useWords().slots;
  const slotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  const seen = useLook(slotted ? { kind: 'slots' } : null, LOOK_EVERY_MS);
  if (!seen) return null;
  return (
    <div className="column slots">
      <Body seen={seen} texts={texts} />
    </div>
  );
}
