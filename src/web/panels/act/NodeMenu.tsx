// The context menu of a server or sentinel: its name, its state, and its most useful actions. "More" leads to
// all others.
import { USUAL_NODE_MENU_ENTRIES, nodeMenuOffers } from '../../../offers/menus/nodeMenu';
import { useState } from 'react';
import type { StageTexts } from '../../../i18n';
import { controls, openPanelOf, useStore } from '../../store';
import type { NodeView } from '../../store';
import type { Layout } from '../../../scene/diagram/layout';
import { isSentinel } from '../../../story/state/servers';
import {
  suspicionCountOf,
  isUsualStatus,
  noMetrics,
  standingOf,
  serverStatusOf,
  sentinelStatusOf,
} from '../../../scene/diagram/status';
import type { StatusContext } from '../../../scene/diagram/status';
import { Menu, MenuItem } from '../../ui/menu/Menu';
import { Popover } from '../../ui/menu/Popover';
import { useStatusContext } from '../../ui/useStatusContext';
import { useWords } from '../../ui/words';
import { performOffer } from './performOffer';
import { MoreItem, MoreList, showDetails, useMoreLevel } from './moreLevel';
import { attachmentToNode } from './StagePopover';
import { isDestructiveOffer } from '../../../offers/actions/offer';
import type { Offer } from '../../../offers/actions/offer';
import { newMasterOffers } from '../../../offers/gestures/gestures';
import { moveReplica } from './performGesture';
import { useFrozenOnHover } from './useFrozenOnHover';
import { topOffersForNode, offersForNode } from '../../../offers/available/offers';
import { offerText } from '../../../offers/warnings/offerText';
import { useOfferContext } from './useOfferContext';

/** The stage width below which a node's menu has fewer entries. "More" has the others. */
const NARROW_STAGE_PX = 560;
/** Returns how many offers a node's menu lists in a figure that is `width` px wide. */
const entryCountInFigure = (width: number): number =>
  width < 350 ? 2 : width < NARROW_STAGE_PX ? 3 : USUAL_NODE_MENU_ENTRIES;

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

interface OfferEntryProps {
  readonly offer: Offer;
  readonly node: NodeView;
  /** The offers that the menu would list now, were it not frozen under the pointer. */
  readonly valid: readonly Offer[];
  readonly onPress: (offer: Offer) => void;
}

/**
 * The menu entry for one offer. If the offer no longer applies, the entry is disabled and keeps its place
 * under the pointer.
 */
function OfferEntry({ offer, node, valid, onPress }: OfferEntryProps) {
  const { offers: texts } = useWords();
  const context = useOfferContext();
  const isSame = ({ kind, who, whom }: Offer) =>
    kind === offer.kind && who === offer.who && whom === offer.whom;
  const current = valid.find(isSame) ?? offersForNode(node, context).find(isSame);
  return (
    <MenuItem
      className={isDestructiveOffer(offer) ? 'danger' : undefined}
      onChoose={current ? () => onPress(current) : null}
    >
      {current ? offerText(current, context, texts) : texts.names[offer.kind](offer)}
    </MenuItem>
  );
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
  if (!hasStory) return topOffersForNode(node, context, entryCountInFigure(layout.width));
  const offers = nodeMenuOffers(node, context, preset);
  return layout.width < NARROW_STAGE_PX ? offers.slice(0, USUAL_NODE_MENU_ENTRIES) : offers;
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
  const { offers: texts, gestures } = useWords();
  const context = useOfferContext();
  const hasMore = useStore((state) => !state.presenting);
  const more = useMoreLevel();
  const [isChoosingMaster, choose] = useState(false);
  const masters = newMasterOffers(node, context);
  const wanted = useListedOffers(props);
  const send = isChoosingMaster ? (offer: Offer) => moveReplica(offer, context) : performOffer;
  const onChoose = (offer: Offer) => sendAndDeselect(offer, send);
  const hasChoice = masters.some(
    ({ kind, whom }) => !wanted.some((one) => one.kind === kind && one.whom === whom),
  );
  const { shown, pointer } = useFrozenOnHover({ wanted, masters, hasChoice });
  return (
    <Popover
      {...attachmentToNode(layout, node.name)}
      label={texts.menu(node.name)}
      isDialog={more.isOpen}
      onClose={close}
      onBack={isChoosingMaster ? () => choose(false) : more.onBack}
      className="node-menu"
      data-choosing={isChoosingMaster}
      {...pointer}
    >
      <NodeMenuTitle node={node} />
      {more.isOpen ? (
        <MoreList
          {...{ node, onChoose }}
          firstLevel={wanted}
          onBack={more.back}
          onDetails={hasStory ? showDetails : null}
        />
      ) : (
        <Menu key={`${isChoosingMaster}`}>
          {(isChoosingMaster ? shown.masters : shown.wanted).map((offer) => (
            <OfferEntry
              key={isChoosingMaster ? offer.whom : `${offer.kind} ${offer.who}`}
              {...{ offer, node }}
              valid={isChoosingMaster ? masters : wanted}
              onPress={onChoose}
            />
          ))}
          {!isChoosingMaster && shown.hasChoice && (
            <MenuItem keepsOpen onChoose={() => choose(true)}>
              {gestures.chooseMaster(node.name)}
            </MenuItem>
          )}
          {!isChoosingMaster && hasMore && <MoreItem {...more.item} />}
        </Menu>
      )}
    </Popover>
  );
}
