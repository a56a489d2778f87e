// Shows actions on the stage, beside their node: the context menu of a clicked node, or else one suggested
// button.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { growthIn } from '../../../story/offers/growth';
import { homeOf, nodeByName, useStore } from '../../store';
import type { Layout } from '../../../scene/diagram/layout';
import { offLabels, promptSpot } from '../../../scene/diagram/promptSpot';
import { boxAt } from '../../../scene/diagram/spot';
import type { Places } from '../../../scene/diagram/spot';
import { setPromptBox } from '../../store/promptBox';
import { firstSpot } from '../../firstScreen/take';
import { useIsFirstRun } from '../../store/firstRun';
import { useWords } from '../../ui/words';
import { Beside } from './Beside';
import { useIsOver } from '../../ui/served';
import { carryOut } from './carryOut';
import { NodeMenu } from './NodeMenu';
import { nextOffers } from '../../../story/offers/next';
import { isAboutLoad } from '../../../story/offers/offer';
import type { Offer, OfferContext } from '../../../story/offers/offer';
import { hasPool } from '../../../story/state/run';
import { offerText } from '../../../story/offers/offerText';
import { placeOf, promptIn } from '../../../story/offers/prompt';
import { useOfferContext } from './useOfferContext';
import { isUndoing, nextSteps } from '../../../story/offers/scaling';
import { keyPrompt } from '../../../story/offers/keyOffers';

interface AtNodeProps {
  readonly layout: Layout;
  readonly node: string;
  readonly children: ReactNode;
}

/** Positions the suggested button. Until the first action, it prefers the prerendered button's place. */
function AtNode(props: AtNodeProps) {
  const isFirstRun = useIsFirstRun();
  const isUntouched = useStore(({ strip }) => strip.actions.length === 0);
  useEffect(() => () => setPromptBox(null), []);
  const place: typeof promptSpot = (layout, node, size) => {
    const first = isFirstRun && isUntouched ? firstSpot(layout) : null;
    const at = (first && offLabels(layout, first, size)) ?? promptSpot(layout, node, size);
    setPromptBox(at && boxAt(at, size));
    return at;
  };
  return <Beside {...props} place={place} className="prompt" />;
}

/**
 * Returns the layout with every card marked as occupied. A card under load has no room for a button, since
 * evicted keys leave at its bottom.
 */
const withFullCards = (layout: Layout & Pick<Places, 'shown'>): Layout & Pick<Places, 'shown'> => ({
  ...layout,
  shown: [
    ...(layout.shown ?? []),
    ...(layout.nodeTargets ?? []).map(({ name, box }) => ({ node: name, box })),
  ],
});

/** Returns the next step to suggest in an embedded figure, which has no story to suggest it. */
function stepInFigure(context: OfferContext, isSettling: boolean): Offer | undefined {
  if (growthIn(context)?.step) return nextOffers(context, null)[0];
  if (isSettling && hasPool(context.config)) return undefined;
  const remedy = hasPool(context.config) && nextOffers(context, null).find(isAboutLoad);
  if (remedy) return remedy.kind === 'moreTraffic' || remedy.kind === 'moreData' ? undefined : remedy;
  return nextSteps(context).find((each) => !isUndoing(each, context));
}

/**
 * The button for the suggested action, beside its node. Sequence has no layout, so there the button is in a
 * corner.
 */
export function Prompt({ layout, hasStory }: { readonly layout: Layout | null; readonly hasStory: boolean }) {
  const { offers: texts } = useWords();
  const context = useOfferContext();
  const notes = useStore((state) => state.notes);
  const preset = useStore(({ run }) => run?.preset ?? null);
  const isInLesson = useStore(({ opened }) => homeOf(opened?.world) === 'lesson'); // a lesson gives its own instructions
  const showsVerdict = useStore(({ verdict }) => verdict !== null); // an audit of pasted servers, before the user plays with them
  const view = useStore((state) => state.keyView);
  const isPresenting = useStore((state) => state.presenting); // a slide has a button of its own
  const isOver = useIsOver();
  const isSettling = useStore((state) => state.isWaiting);
  const step = hasStory ? undefined : stepInFigure(context, isSettling);
  const offer = step ?? keyPrompt(view, context, notes) ?? promptIn(context, { notes, preset });
  const isResharding = context.servers.some(({ movesSlotsTo }) => movesSlotsTo !== null); // its progress needs the room
  if (!offer || isResharding || isInLesson || showsVerdict || isOver || isPresenting) return null;
  const button = (
    <button type="button" className={step ? 'primary' : 'primary danger'} onClick={() => carryOut(offer)}>
      {offerText(offer, context, texts)}
    </button>
  );
  if (!layout) return <div className="sequence-prompt">{button}</div>;
  return (
    <AtNode layout={isAboutLoad(offer) ? withFullCards(layout) : layout} node={placeOf(offer, context)}>
      {button}
    </AtNode>
  );
}

interface Props {
  readonly layout: Layout;
  /**
   * Whether the page has the story panel with its suggestions. If not, the next step of an added server is
   * shown at that server.
   */
  readonly hasStory: boolean;
  /** The node whose menu is open, or null. */
  readonly pressed: string | null;
  readonly close: () => void;
}

export function NodeActions({ layout, hasStory, pressed, close }: Props) {
  const node = useStore((state) => (state.selection === pressed ? nodeByName(state, pressed) : null));
  return node ? (
    <NodeMenu key={node.name} layout={layout} node={node} close={close} hasStory={hasStory} />
  ) : (
    <Prompt layout={layout} hasStory={hasStory} />
  );
}
