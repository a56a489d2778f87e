// Previews what a drag would do if it were dropped now. Shapes are drawn on the slots and nodes. The caption
// is at the client's position or below the slot bar, where no finger hides it.
import { useMemo } from 'react';
import { slotsText } from '../../../i18n/index.ts';
import { moveOfBoundaryShift, moveOfHalf } from '../../../offers/actions/boundaries.ts';
import type { SlotMove } from '../../../offers/actions/boundaries.ts';
import type { SlotBand } from '../../../scene/diagram/slotBand.ts';
import { bandHue, hueClass } from '../../../scene/diagram/hues.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import {
  emptyMastersIn,
  masterLeftWithoutReplica,
  newMasterOffers,
  takesAllSlots,
  sentinelUndoRisk,
  replicaDropRefusal,
  slotDropRefusal,
} from '../../../offers/gestures/gestures.ts';
import { serverNamed } from '../../../offers/actions/offer.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';
import { overfillsTarget } from '../../../offers/risks/outages.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { pinnedSlot } from '../../../scene/ring/pin.ts';
import { useStore } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { whyBoundaryIsFixed } from '../act/performGesture.ts';
import { DragCaption } from './DragCaption.tsx';
import type { BoundaryDrag, Drag, HalfRangeDrag, ReplicaDrag } from './useDrag.ts';
import { addStyles } from '../../ui/loading/addStyles.ts';
import styles from './dragPreview.css?inline';

addStyles(styles);

interface Props<D> {
  readonly drag: D;
  readonly layout: Layout;
  readonly band: SlotBand;
  readonly context: OfferContext;
}

/** Redraws the followed key's pin above the preview, so that the user sees whether the key will move. */
function FollowedKeyPin({ band }: { readonly band: SlotBand }) {
  const slot = useStore(({ draftKeys, keyView }) => pinnedSlot({ draftKeys, key: keyView }));
  if (slot === null) return null;
  return (
    <svg aria-hidden="true" className="drag-pin">
      <path d={band.pin(slot)} />
    </svg>
  );
}

const hueOf = (shard: number, { detail }: Layout): string =>
  hueClass(detail === 'bands' ? bandHue(shard) : shard);

function SlotMoveCaption({ move, context }: { readonly move: SlotMove; readonly context: OfferContext }) {
  const { gestures: texts, offers } = useWords();
  const preview = texts.preview(move.count, move.from, move.to);
  const ranges = move.ranges.map(([first, last]) => (first === last ? first : `${first}-${last}`));
  return (
    <>
      <strong>{overfillsTarget(move, context) ? offers.stopping(preview, false) : preview}</strong>
      <span>{slotsText(ranges.join())}</span>
      {takesAllSlots(move, context) && <span>{texts.takesAll(move.from)}</span>}
    </>
  );
}

function BoundaryPreview({ drag: { boundary, by }, layout, band, context }: Props<BoundaryDrag>) {
  const texts = useWords().gestures;
  const refusal = useMemo(() => whyBoundaryIsFixed(boundary, context), [boundary, context]);
  if (refusal)
    return (
      <DragCaption layout={layout}>{texts.refusals[refusal.why](refusal.node, refusal.other)}</DragCaption>
    );
  if (by === 0) return null;
  const { shard } = by > 0 ? boundary.before : boundary.after;
  return (
    <>
      <svg aria-hidden="true" className={hueOf(shard, layout)}>
        <path
          className="drag-slots"
          {...band.slice(boundary.at + Math.min(0, by), boundary.at + Math.max(0, by))}
        />
      </svg>
      <DragCaption layout={layout}>
        <SlotMoveCaption move={moveOfBoundaryShift(boundary, by)} context={context} />
      </DragCaption>
    </>
  );
}

/**
 * Returns one SVG path with a ring around each named node, so that many drop targets need only one element.
 */
const ringsAround = (names: readonly string[], { positions }: Layout): string =>
  names
    .flatMap((name) => positions.get(name) ?? [])
    .map(({ x, y, r }) => {
      const wide = r + Math.min(7, r / 2);
      return `M${x - wide},${y}a${wide},${wide} 0 1 0 ${2 * wide},0a${wide},${wide} 0 1 0 ${-2 * wide},0`;
    })
    .join('');

function HalfRangePreview({ drag: { half, at, over }, layout, band, context }: Props<HalfRangeDrag>) {
  const texts = useWords().gestures;
  const refusal = slotDropRefusal(half.from, over, context);
  const to = refusal ? null : over;
  const { positions } = layout;
  const [first, last] = half.range;
  const start = band.placeOf((first + last) / 2);
  const targets = emptyMastersIn(context).map(({ name }) => name);
  return (
    <>
      <svg aria-hidden="true" className={hueOf(positions.get(to ?? half.from)?.shard ?? 0, layout)}>
        <path className="drag-slots" {...band.slice(first, last + 1)} />
        <path
          className={to === null ? 'drag-targets' : 'drag-target'}
          d={ringsAround(to === null ? targets : [to], layout)}
        />
        <line className="drag-line" x1={start.x} y1={start.y} x2={at.x} y2={at.y} />
      </svg>
      <DragCaption layout={layout}>
        {refusal && texts.refusals[refusal.why](refusal.node, refusal.other)}
        {to !== null && <SlotMoveCaption move={moveOfHalf(half, to)} context={context} />}
      </DragCaption>
    </>
  );
}

function ReplicaPreview({
  drag: { node: name, at, over },
  layout,
  context,
}: Omit<Props<ReplicaDrag>, 'band'>) {
  const words = useWords();
  const node = serverNamed(context, name);
  const offers = useMemo(() => (node ? newMasterOffers(node, context) : []), [node, context]);
  const targets = useMemo(
    () =>
      ringsAround(
        offers.map(({ whom }) => whom),
        layout,
      ),
    [offers, layout],
  );
  const position = layout.positions.get(name);
  if (!node || !position) return null;
  const offer = offers.find(({ whom }) => whom === over);
  const target = context.nodes.find((each) => each.name === over && each !== node);
  const { why, node: about, other } = replicaDropRefusal(node, target, context);
  const masterWithoutReplica = offer && masterLeftWithoutReplica(node, context);
  const undoing = offer && sentinelUndoRisk(offer, context);
  return (
    <>
      <svg aria-hidden="true" className={hueClass(position.shard)}>
        <path className="drag-targets" d={targets} />
        {offer && <path className="drag-target" d={ringsAround([offer.whom], layout)} />}
        <line className="drag-line" x1={position.x} y1={position.y} x2={at.x} y2={at.y} />
        <circle className="drag-node" cx={at.x} cy={at.y} r={Math.max(6, position.r * 0.6)} />
      </svg>
      <DragCaption layout={layout}>
        {offer ? (
          <strong>{offerText(offer, context, words.offers)}</strong>
        ) : (
          words.gestures.refusals[why](about, other)
        )}
        {masterWithoutReplica && <span>{words.gestures.leavesBare(masterWithoutReplica)}</span>}
        {undoing && <span>{words.gestures.undoing[undoing]}</span>}
      </DragCaption>
    </>
  );
}

type DragPreviewProps = Omit<Props<Drag | null>, 'band'> & { readonly band: SlotBand | null };

export function DragPreview({ drag, band, ...props }: DragPreviewProps) {
  return (
    <>
      {band && drag?.kind === 'boundary' && <BoundaryPreview drag={drag} band={band} {...props} />}
      {band && drag?.kind === 'half' && <HalfRangePreview drag={drag} band={band} {...props} />}
      {drag?.kind === 'replica' && <ReplicaPreview drag={drag} {...props} />}
      {band && drag && <FollowedKeyPin band={band} />}
    </>
  );
}
