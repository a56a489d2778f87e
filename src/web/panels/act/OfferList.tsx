// The action buttons in the Details tab, in collapsible groups, each with the commands that it sends. They
// are for one node, without those in its context menu, or for the whole world.
import { useLessonStepDisplay } from '../../store/lessonStepDisplay';
import { useRunState } from '../../ui/runStores';
import { menuEntryCount } from './NodeMenu';
import { nodeMenuOffers } from '../../../story/offers/nodeMenu';
import { useState } from 'react';
import { offerGroups } from '../../../i18n';
import type { OfferGroup } from '../../../i18n';
import type { NodeView } from '../../store';
import { isServer } from '../../../story/state/servers';
import { useWords } from '../../ui/words';
import { performOffer } from './performOffer';
import { OfferCommands } from './OfferCommands';
import { isDestructiveOffer, isInOfferGroup } from '../../../story/offers/offer';
import type { Offer, OfferContext } from '../../../story/offers/offer';
import { offersForNode, offersForWorld } from '../../../story/offers/offers';
import { offerText } from '../../../story/offers/offerText';
import { WaitForm } from './WaitForm';
import { useOfferContext } from './useOfferContext';
import { isZoneName } from '../../../engine/names';

const keyOf = ({ who, whom, amount }: Offer): string => `${who} ${whom} ${amount}`;

/** A list item for the offers of one kind: one button, and a select box if there are several. */
function OfferKindRow({
  offers,
  context,
}: {
  readonly offers: readonly Offer[];
  readonly context: OfferContext;
}) {
  const { offers: texts } = useWords();
  const [chosenKey, choose] = useState('');
  const offer = offers.find((each) => keyOf(each) === chosenKey) ?? offers[0];
  if (!offer) return null;
  const name = texts.names[offer.kind](offer);
  return (
    <li data-offer={offer.kind}>
      <button
        type="button"
        className={isDestructiveOffer(offer) ? 'danger' : undefined}
        onClick={() => performOffer(offer)}
      >
        {offerText(offer, context, texts)}
      </button>
      {offers.length > 1 && (
        <select
          aria-label={texts.others(name)}
          value={keyOf(offer)}
          onChange={(event) => choose(event.target.value)}
        >
          {offers.map((each) => (
            <option key={keyOf(each)} value={keyOf(each)}>
              {texts.choice(each.kind, each)}
            </option>
          ))}
        </select>
      )}
      <OfferCommands of={offer} />
    </li>
  );
}

/** Groups offers by kind, in the order in which the kinds first appear. */
function groupOffersByKind(offers: readonly Offer[]): readonly (readonly Offer[])[] {
  const kinds = new Map<string, Offer[]>();
  for (const offer of offers) {
    // Each zone has offers of its own, since zones fail one by one.
    const key = isZoneName(offer.who) ? `${offer.kind} ${offer.who}` : offer.kind;
    kinds.set(key, [...(kinds.get(key) ?? []), offer]);
  }
  return [...kinds.values()];
}

/** Whether a group is expanded at first. Those that most users need are. */
const isExpandedByDefault = (group: OfferGroup): boolean => group === 'process' || group === 'role';

/** Whether a running node refuses commands because it needs a password. */
const needsPassword = ({ process, relations }: NodeView): boolean =>
  process === 'up' && relations.hasPassword && !relations.takesCommands;

/** Returns the offers in a node's context menu, or none if that menu cannot be opened now. */
function useMenuOffers(node: NodeView | null, context: OfferContext): readonly Offer[] {
  const preset = useRunState(({ run }) => run?.preset ?? null);
  const isHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  const hasMenus = useRunState(({ view, as }) => view !== 'sequence' && as === null);
  const stage = node && document.querySelector(`.hs-node[data-node="${node.name}"]`)?.closest('.stage');
  if (!node || !stage || isHidden || !hasMenus || context.compared) return [];
  return nodeMenuOffers(node, context, preset, menuEntryCount(stage.clientWidth));
}

/** Lists the offers for a node, or for the whole world if no node is given. */
export function OfferList({ node = null }: { readonly node?: NodeView | null }) {
  const { offers: texts } = useWords();
  const context = useOfferContext();
  const inMenu = useMenuOffers(node, context);
  const offers = (node ? offersForNode(node, context) : offersForWorld(context)).filter(
    (offer) => !inMenu.some((other) => other.kind === offer.kind && keyOf(other) === keyOf(offer)),
  );
  const groups = offerGroups.map((group) => {
    const kinds = groupOffersByKind(offers.filter((offer) => isInOfferGroup(group, offer)));
    if (kinds.length === 0) return null;
    return (
      <details key={group} className="offers" open={!node || isExpandedByDefault(group)}>
        <summary>{texts.groups[group]}</summary>
        <ul>
          {kinds.map((sameKind) =>
            sameKind[0]?.kind === 'wait' && node && isServer(node) ? (
              <li key="wait" data-offer="wait">
                <WaitForm node={node} />
              </li>
            ) : (
              <OfferKindRow
                key={`${sameKind[0]?.kind} ${sameKind[0]?.who}`}
                offers={sameKind}
                context={context}
              />
            ),
          )}
        </ul>
      </details>
    );
  });
  return (
    <>
      {(node ? [node] : context.nodes).some(needsPassword) && <p className="muted">{texts.noPassword}</p>}
      {groups}
    </>
  );
}
