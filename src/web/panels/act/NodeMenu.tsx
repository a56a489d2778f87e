// The context menu of a server or sentinel: its name, its state, its faults and its most useful actions.
// "More" leads to all others.
import { MAX_USUAL_ENTRIES, faultEntries, nodeMenuOffers } from '../../../offers/menus/nodeMenu.ts';
import type { StageTexts } from '../../../i18n/index.ts';
import { controls, openPanelOf, useStore } from '../../store/index.ts';
import type { NodeView } from '../../store/index.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { isSentinel } from '../../../story/state/servers.ts';
import {
  suspicionCountOf,
  isUsualStatus,
  noMetrics,
  standingOf,
  serverStatusOf,
  sentinelStatusOf,
} from '../../../scene/diagram/status.ts';
import type { StatusContext } from '../../../scene/diagram/status.ts';
import { Menu } from '../../ui/menu/Menu.tsx';
import { Popover } from '../../ui/menu/Popover.tsx';
import { useStatusContext } from '../../ui/run/useStatusContext.ts';
import { useWords } from '../../ui/words.tsx';
import { performOffer } from './performOffer.ts';
import { MoreItem, MoreList, useMoreLevel } from './moreLevel.tsx';
import { showTab } from './showTab.ts';
import { attachmentToNode } from './StagePopover.tsx';
import { OfferItems } from './OfferItems.tsx';
import { offerId } from '../../../offers/actions/offer.ts';
import type { Offer } from '../../../offers/actions/offer.ts';
import { newMasterOffers } from '../../../offers/gestures/gestures.ts';
import { moveReplica } from './performGesture.ts';
import { useFrozenOnHover } from './useFrozenOnHover.ts';
import { topOffersForNode, offersForNode } from '../../../offers/available/offers.ts';
import { useOfferContext } from './useOfferContext.ts';

/** The stage width below which a node's menu has fewer entries. "More" has the others. */
const NARROW_STAGE_PX = 560;
const MAX_NARROW_ENTRIES = 6;

/**
 * Returns the node's state or role in the stage's words, such as "master", "dead" or "copies everything: 40
 * %".
 */
function describeNodeState(node: NodeView, world: StatusContext, texts: StageTexts): string {
  if (isSentinel(node))
    return texts.sentinel?.state(node, sentinelStatusOf(node, world))[0] ?? texts.sentinel?.role(node) ?? '';
  const status = serverStatusOf(node, noMetrics, suspicionCountOf(node, world), world);
  const [state] = isUsualStatus(status) ? [] : texts.state(node, status);
  return state ?? texts.role(node, standingOf(node, world));
}

/** Carries out an offer with `send`, then deselects the node unless the Details tab shows it. */
function sendAndDeselect(offer: Offer, send: (offer: Offer) => void): void {
  send(offer);
  if (openPanelOf(useStore.getState().settings) !== 'details') controls.select(null);
}

interface Props {
  readonly layout: Layout;
  readonly node: NodeView;
  readonly close: () => void;
  /** Whether the page has the story panel. The menu then agrees with the story's suggestions. */
  readonly hasStory?: boolean;
}

function useListedOffers({ layout, node, hasStory }: Props): readonly Offer[] {
  const context = useOfferContext();
  const preset = useStore(({ run }) => run?.preset ?? null);
  const offers = hasStory
    ? nodeMenuOffers(node, context, preset)
    : [...faultEntries(node, context), ...topOffersForNode(node, context, MAX_USUAL_ENTRIES)];
  return layout.width < NARROW_STAGE_PX ? offers.slice(0, MAX_NARROW_ENTRIES) : offers;
}

function NodeMenuTitle({ node }: Pick<Props, 'node'>) {
  const { stage, slotless } = useWords();
  const texts = useOfferContext().deployment === 'cluster' ? stage : slotless.stage;
  return (
    <p>
      <strong>{node.name}</strong> {describeNodeState(node, useStatusContext(), texts)}
    </p>
  );
}

export function NodeMenu(props: Props) {
  const { layout, node, close, hasStory } = props;
  const { offers: texts } = useWords();
  const context = useOfferContext();
  const hasMore = useStore((state) => !state.presenting);
  const more = useMoreLevel();
  const wanted = useListedOffers(props);
  const onChoose = (offer: Offer) => sendAndDeselect(offer, performOffer);
  // Another master for the node is what a drag gives it, and the stage tells of it in the same way.
  const onChooseMore = (offer: Offer) =>
    newMasterOffers(node, context).some((one) => offerId(one) === offerId(offer))
      ? sendAndDeselect(offer, () => moveReplica(offer, context))
      : onChoose(offer);
  const { shown, pointer } = useFrozenOnHover(wanted);
  return (
    <Popover
      {...attachmentToNode(layout, node.name)}
      label={texts.menu(node.name)}
      onClose={close}
      onBack={more.onBack}
      className="node-menu"
      {...pointer}
    >
      <NodeMenuTitle node={node} />
      {more.isOpen ? (
        <MoreList
          node={node}
          onChoose={onChooseMore}
          firstLevel={wanted}
          onBack={more.back}
          onDetails={hasStory ? () => showTab('details') : null}
        />
      ) : (
        <Menu>
          <OfferItems
            shown={shown}
            offers={[...offersForNode(node, context), ...wanted]}
            onChoose={onChoose}
          />
          {hasMore && <MoreItem {...more.item} />}
        </Menu>
      )}
    </Popover>
  );
}
