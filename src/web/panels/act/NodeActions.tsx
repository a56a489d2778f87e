// Shows actions on the stage, beside their node: the context menu of a clicked node, or else one suggested
// button.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { defaultPanelOf, nodeByName, useStore } from '../../store/index.ts';
import { useIsAskingWhatIf } from '../../store/page/settingsTab.ts';
import { useReplayedMitigation } from '../../store/runs/openRuns.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { nudgeOffLabels, placePrompt } from '../../../scene/diagram/promptPlacement.ts';
import { boxAt } from '../../../scene/diagram/boxPlacement.ts';
import type { PlacementLayout } from '../../../scene/diagram/boxPlacement.ts';
import { setPromptBox } from '../../store/stage/promptBox.ts';
import { prerenderedButtonPosition } from '../../firstScreen/handover.ts';
import { useIsFirstRun } from '../../store/runs/firstRun.ts';
import { useWords } from '../../ui/words.tsx';
import { BesideNode } from './BesideNode.tsx';
import { performOffer } from './performOffer.ts';
import { NodeMenu } from './NodeMenu.tsx';
import { nextActions } from '../../../offers/suggestions/nextActions.ts';
import type { NextActionState, StageButton } from '../../../offers/suggestions/nextActions.ts';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { isLoadOffer } from '../../../offers/actions/offer.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { useNextActionState } from './useNextActionState.ts';

interface SuggestionBoxProps {
  readonly layout: Layout;
  readonly node: string;
  readonly children: ReactNode;
}

/** Positions the suggested button. Until the first action, it prefers the prerendered button's place. */
function SuggestionBox(props: SuggestionBoxProps) {
  const isFirstRun = useIsFirstRun();
  const isUntouched = useStore(({ strip }) => strip.actions.length === 0);
  useEffect(() => () => setPromptBox(null), []);
  const place: typeof placePrompt = (layout, node, size) => {
    const first = isFirstRun && isUntouched ? prerenderedButtonPosition(layout) : null;
    const at = (first && nudgeOffLabels(layout, first, size)) ?? placePrompt(layout, node, size);
    setPromptBox(at && boxAt(at, size));
    return at;
  };
  return <BesideNode {...props} place={place} className="prompt" />;
}

/**
 * Returns the layout with every card marked as occupied. A card under load has no room for a button, since
 * evicted keys leave at its bottom.
 */
const withFullCards = (
  layout: Layout & Pick<PlacementLayout, 'shown'>,
): Layout & Pick<PlacementLayout, 'shown'> => ({
  ...layout,
  shown: [
    ...(layout.shown ?? []),
    ...(layout.nodeTargets ?? []).map(({ name, box }) => ({ node: name, box })),
  ],
});

/** Returns the action that belongs beside a node now, usually a kill, or null. */
export function useStageSuggestion(state: NextActionState, hasStory: boolean): StageButton | null {
  const hasOtherGuide = useStore(
    ({ opened, verdict, presenting }) =>
      defaultPanelOf(opened?.world) === 'lesson' || verdict !== null || presenting,
  );
  const isAsking = useIsAskingWhatIf();
  const isReplaying = useReplayedMitigation() !== null;
  return nextActions(state, {
    place: 'stage',
    hasStory,
    hasOtherGuide: hasOtherGuide || isAsking || isReplaying,
  });
}

/** Whether the playground has its red Kill in the action bar. Only a desktop's first one is beside its server. */
export const useIsKillInBar = ({ notes }: NextActionState): boolean =>
  useIsPhoneLayout() || notes.some(({ type }) => type === 'killed');

/**
 * Shows the suggested button on the stage, unless the action bar has it. The sequence diagram has no layout,
 * so there the button is in a corner.
 */
export function SuggestedActionButton({
  layout,
  hasStory,
}: {
  readonly layout: Layout | null;
  readonly hasStory: boolean;
}) {
  const { offers: texts } = useWords();
  const state = useNextActionState();
  const suggestion = useStageSuggestion(state, hasStory);
  const isInBar = useIsKillInBar(state) && hasStory;
  if (!suggestion || isInBar) return null;
  const { offer, node, isKill } = suggestion;
  const { context } = state;
  const button = (
    <button
      type="button"
      className={isKill ? 'primary danger' : 'primary'}
      onClick={() => performOffer(offer)}
    >
      {offerText(offer, context, texts)}
    </button>
  );
  if (!layout) return <div className="sequence-prompt">{button}</div>;
  return (
    <SuggestionBox layout={isLoadOffer(offer) ? withFullCards(layout) : layout} node={node}>
      {button}
    </SuggestionBox>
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
    <SuggestedActionButton layout={layout} hasStory={hasStory} />
  );
}
