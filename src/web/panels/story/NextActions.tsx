// The buttons that suggest what to do next. Boundary: `nextActions` decides which there are, and Guide.tsx
// places them.
import type { ReactNode } from 'react';
import { topicAfter } from '../../../runs/share/topics';
import type { Chapter } from '../../../story/chapters';
import { hasStoryBegun, isAtRest } from '../../../story/chapters/forecast';
import { keyText } from '../../../story/key/text';
import { isScriptAhead } from '../../../story/offers/guideProgress';
import { SUGGESTED_VALUE } from '../../../story/offers/keyOffers';
import { nextActions } from '../../../story/offers/nextActions';
import type { NextActionState, StoryButton } from '../../../story/offers/nextActions';
import { offerText } from '../../../story/offers/offerText';
import type { Catalogue } from '../../../i18n';
import { controls } from '../../store';
import { focusNextSteps, focusStage, isKeyboardFocus } from '../../ui/focus';
import { useIsPhoneLayout } from '../../ui/phoneLayout';
import { useRunLive, useRunState } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { useStageSuggestion } from '../act/NodeActions';
import { performOffer, performAndFocus } from '../act/performOffer';
import { openScenario } from '../act/openScenario';
import { useNextActionState } from '../act/useNextActionState';
import { replay } from '../time/restart';
import { useChapters, useUpcomingSteps } from './useChapters';

const isAboutPersonsAction = ({ summary }: Chapter): boolean =>
  'by' in summary && summary.by === 'you' && ['action', 'cut', 'healed'].includes(summary.type);

/** An action that the page offers with one button. */
export interface Suggestion {
  readonly id: string;
  readonly text: string;
  readonly title?: string;
  /** The classes that make it the main button, if it is that. */
  readonly emphasis?: 'primary' | 'primary danger' | undefined;
  readonly press: () => void;
}

function suggestionOf(
  button: StoryButton,
  { context, preset }: NextActionState,
  words: Catalogue,
): Suggestion {
  const id = button.type;
  switch (button.type) {
    case 'offer':
      return {
        id: `${button.offer.kind} ${button.offer.who}`,
        emphasis: button.isPrimary ? 'primary' : undefined,
        text: offerText(button.offer, context, words.offers),
        press: () => performOffer(button.offer),
      };
    case 'readKey':
      return {
        id,
        text: words.key.offerRead(keyText(button.key), button.read.node, button.read.isLocal),
        press() {
          for (const argv of button.read.commands) controls.sendKeyFieldCommand(argv, button.read.node);
          focusStage();
        },
      };
    case 'setKey':
      return {
        id,
        emphasis: 'primary',
        text: words.key.offerSet(keyText(button.key), `"${SUGGESTED_VALUE}"`),
        press() {
          controls.sendKeyFieldCommand(['SET', button.key, SUGGESTED_VALUE]);
          focusStage();
        },
      };
    case 'moveKey':
      return {
        id,
        text: words.key.offerMove(button.move.slot, keyText(button.key), button.move.to),
        press: () => performAndFocus([button.move.action]),
      };
    case 'nextTopic': {
      const topic = topicAfter(preset);
      return {
        id,
        text: words.topics.next(words.topics.questions[topic.name]),
        press() {
          openScenario(topic.scenario);
          focusStage();
        },
      };
    }
    case 'replay':
      return { id, text: words.chapters.replay, press: replay };
  }
}

function useStoryButtons(state: NextActionState): readonly StoryButton[] {
  const chapters = useChapters();
  const coming = useUpcomingSteps(chapters);
  const timeline = useRunState(({ strip }) => strip.actions);
  const buttons = nextActions(state, {
    place: 'story',
    hasBegun: hasStoryBegun(chapters),
    isAtRest: coming !== null && isAtRest(coming),
    hasPersonActed: chapters.some(isAboutPersonsAction),
    isScriptAhead: useRunLive(({ at }) => isScriptAhead(at, timeline, state.preset)),
    isPlaying: useRunState(({ playing }) => playing),
  });
  return buttons ?? [];
}

/**
 * Returns the suggested actions with the main one first, and the ways to go on. A screen has one main button,
 * so the stage's Kill takes that role from the story. A phone has no button on its stage, so Kill is listed here.
 */
export function useSuggestions() {
  const words = useWords();
  const state = useNextActionState();
  const isPhone = useIsPhoneLayout();
  const onStage = useStageSuggestion(state, true);
  const all = useStoryButtons(state).map((button) => suggestionOf(button, state, words));
  const kill =
    onStage && suggestionOf({ type: 'offer', offer: onStage.offer, isPrimary: true }, state, words);
  const offered = all
    .filter(({ id }) => id !== 'replay' && id !== 'nextTopic' && id !== kill?.id)
    .toSorted((a, b) => Number(b.emphasis !== undefined) - Number(a.emphasis !== undefined));
  const actions: Suggestion[] = offered.map((each) => (kill ? { ...each, emphasis: undefined } : each));
  if (kill && isPhone) actions.unshift({ ...kill, emphasis: 'primary danger' });
  return {
    actions,
    replay: all.find(({ id }) => id === 'replay'),
    nextTopic: all.find(({ id }) => id === 'nextTopic'),
  };
}

/** The number of Latin letters that fit into two lines of a phone's main button at its usual size. */
const MAX_SHORT_TEXT_LENGTH = 28;

/** Whether a text needs the phone's smaller letters. A Hangul syllable is as wide as two Latin letters. */
const isLongText = (text: string): boolean =>
  text.replaceAll(/[가-힣]/g, '..').length > MAX_SHORT_TEXT_LENGTH;

export function SuggestionButton({ of, className }: { readonly of: Suggestion; readonly className: string }) {
  return (
    <button
      type="button"
      className={`${className} ${of.emphasis ?? ''}`}
      title={of.title}
      data-suggestion={of.id}
      data-length={isLongText(of.text) ? 'long' : undefined}
      onClick={({ currentTarget }) => {
        const staysInGroup = isKeyboardFocus() && currentTarget.closest('.next-steps') !== null;
        of.press();
        if (staysInGroup) focusNextSteps(); // the next suggestion is one Tab away
      }}
    >
      {of.text}
    </button>
  );
}

/** The group around the suggested actions. It holds the keyboard's focus while one replaces another. */
export function NextSteps({ children }: { readonly children: ReactNode }) {
  const { gestures } = useWords();
  return (
    <div className="next-steps" role="group" aria-label={gestures.nextSteps} tabIndex={-1}>
      {children}
    </div>
  );
}
