// Shows actions on the stage, beside their node: the context menu of a clicked node, or else one suggested
// button.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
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
import { carryOut } from './carryOut';
import { NodeMenu } from './NodeMenu';
import { nextActions } from '../../../story/offers/nextActions';
import { isAboutLoad } from '../../../story/offers/offer';
import { offerText } from '../../../story/offers/offerText';
import { useNextActionState } from './useNextActionState';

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

/** Shows the suggested button on the stage. The sequence diagram has no layout, so there the button is in a corner. */
export function Prompt({ layout, hasStory }: { readonly layout: Layout | null; readonly hasStory: boolean }) {
  const { offers: texts } = useWords();
  const state = useNextActionState();
  const hasOtherGuide = useStore(
    ({ opened, verdict, presenting }) => homeOf(opened?.world) === 'lesson' || verdict !== null || presenting,
  );
  const suggestion = nextActions(state, { place: 'stage', hasStory, hasOtherGuide });
  if (!suggestion) return null;
  const { offer, node, isKill } = suggestion;
  const { context } = state;
  const button = (
    <button type="button" className={isKill ? 'primary danger' : 'primary'} onClick={() => carryOut(offer)}>
      {offerText(offer, context, texts)}
    </button>
  );
  if (!layout) return <div className="sequence-prompt">{button}</div>;
  return (
    <AtNode layout={isAboutLoad(offer) ? withFullCards(layout) : layout} node={node}>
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
