// The texts and presses of what the page suggests next. Boundary: `nextActions` decides which suggestions there
// are, and Guide.tsx places them.
import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { hasStoryBegun, isAtRest } from '../../../story/chapters/forecast.ts';
import { keyText } from '../../../story/commands/text.ts';
import { restOfJob } from '../../../offers/gestures/restOfMove.ts';
import { isScriptAhead } from '../../../offers/suggestions/guideProgress.ts';
import { SUGGESTED_VALUE } from '../../../offers/suggestions/keyOffers.ts';
import { nextActions } from '../../../offers/suggestions/nextActions.ts';
import type { NextActionState, StoryButton } from '../../../offers/suggestions/nextActions.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { controls } from '../../store/index.ts';
import { setDrawerOpen } from '../../store/page/drawer.ts';
import { useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { focusNextSteps, focusStage } from '../../ui/keyboard/focus.ts';
import { useRunLive, useRunState } from '../../ui/run/runStores.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { useIsKillInBar, useStageSuggestion } from '../act/NodeActions.tsx';
import { performOffer, performAndFocus } from '../act/performOffer.ts';
import { openScenario } from '../act/openScenario.ts';
import { useNextActionState } from '../act/useNextActionState.ts';
import { useChapters, useUpcomingSteps } from './useChapters.ts';
import { useIncidentFacts, useMitigation, useMitigationRules } from './useMitigation.ts';

/** An action that the page offers with one button. */
export interface Suggestion {
  readonly id: string;
  readonly text: string;
  /** The classes that make it the main button, if it is that. */
  readonly emphasis?: 'primary' | 'primary danger' | undefined;
  /** Whether it is an offer, which the menus have too. */
  readonly isOffer?: boolean;
  readonly press: () => void;
}

type NavigationButton = Extract<
  StoryButton,
  { type: 'mitigation' | 'stopComparing' | 'nextScenario' | 'nextTopic' }
>;

/** Returns the suggestion for a button that changes what the page shows, and not the run. */
function navigationOf(button: NavigationButton, words: Catalogue): Suggestion {
  const id = button.type;
  switch (button.type) {
    case 'mitigation':
      return {
        id,
        emphasis: button.isPrimary ? 'primary' : undefined,
        text: words.compare.wouldHelp[button.mitigation.kind],
        press() {
          void controls.compareWithMitigation(button.mitigation);
          controls.showPanel('story');
          setDrawerOpen(false); // on a phone, it would hide the result
          focusStage();
        },
      };
    case 'stopComparing':
      return { id, emphasis: 'primary', text: words.compare.stop, press: controls.stopComparing };
    case 'nextScenario':
      return {
        id,
        emphasis: 'primary',
        text: words.topics.next(words.scenarios[button.scenario].title),
        press() {
          openScenario(button.scenario);
          focusStage();
        },
      };
    case 'nextTopic':
      return {
        id,
        text: words.topics.next(words.topics.questions[button.topic.name]),
        press() {
          openScenario(button.topic.scenario);
          focusStage();
        },
      };
  }
}

function suggestionOf(button: StoryButton, { context }: NextActionState, words: Catalogue): Suggestion {
  const id = button.type;
  switch (button.type) {
    case 'offer':
      return {
        id: `${button.offer.kind} ${button.offer.who}`,
        emphasis: button.isPrimary ? 'primary' : undefined,
        text: offerText(button.offer, context, words.offers),
        isOffer: true,
        press: () => performOffer(button.offer),
      };
    case 'readKey':
      return {
        id,
        text: words.key.offerRead(keyText(button.key), button.read.node, button.read.isLocal),
        press() {
          void controls.sendKeyFieldCommands(button.read.commands, { server: button.read.node });
          focusStage();
        },
      };
    case 'setKey':
      return {
        id,
        emphasis: button.isPrimary ? 'primary' : undefined,
        text: words.key.offerSet(keyText(button.key), `"${SUGGESTED_VALUE}"`),
        press() {
          void controls.sendKeyFieldCommands([['SET', button.key, SUGGESTED_VALUE]]);
          focusStage();
        },
      };
    case 'moveKey':
      return {
        id,
        text: words.key.offerMove(button.move.slot, keyText(button.key), button.move.to),
        press: () => performAndFocus([button.move.action]),
      };
    default:
      return navigationOf(button, words);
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
    isScriptAhead: useRunLive(({ at }) => isScriptAhead(at, timeline, state.preset)),
    mitigation: useMitigation(state),
    isReplaying: useReplayedMitigation() !== null,
  });
  return buttons ?? [];
}

/**
 * Returns the suggestions for `buttons`. The repair of a slot that an interrupted job has left open also
 * finishes that job.
 */
function useSuggestionsOf(buttons: readonly StoryButton[], state: NextActionState): Suggestion[] {
  const words = useWords();
  const offers = buttons.map((button) => (button.type === 'offer' ? button.offer.kind : null));
  const hasRepair = offers.includes('repair') || offers.includes('finishMove');
  const job = useQuery(hasRepair ? { kind: 'reshard', withFixes: true } : null);
  const rest = job && restOfJob(job, state.context);
  return buttons.map((button, at) => ({
    ...suggestionOf(button, state, words),
    ...(rest &&
      rest.repair?.kind === offers[at] && {
        text: words.gestures.repairAndFinish,
        press: () => performAndFocus(rest.actions, focusNextSteps),
      }),
  }));
}

interface Suggestions {
  /** The main button of the action bar. */
  readonly main: Suggestion | null;
  readonly rows: readonly Suggestion[];
}

const NO_SUGGESTIONS: Suggestions = { main: null, rows: [] };
const MAX_ROWS = 2;

export const useSuggestions = create<Suggestions>(() => NO_SUGGESTIONS);

/**
 * Chooses the rows after the story: a main button that the red Kill has displaced, then what no menu has, then
 * further offers.
 */
function rowsOf(suggestions: readonly Suggestion[]): readonly Suggestion[] {
  const rank = ({ emphasis, isOffer }: Suggestion) => (emphasis ? 0 : isOffer ? 2 : 1);
  const best = suggestions.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_ROWS);
  return suggestions.filter((each) => best.includes(each));
}

/**
 * Keeps `useSuggestions` up to date, once for the bar and the story, since ranking is slow in a large cluster.
 * A screen has one main button, so the red Kill takes that role, on the stage or in the bar.
 */
export function SuggestionSource() {
  const words = useWords();
  const state = useNextActionState();
  const prompt = useStageSuggestion(state, true);
  const isKillInBar = useIsKillInBar(state);
  const kill = prompt && suggestionOf({ type: 'offer', offer: prompt.offer, isPrimary: true }, state, words);
  const all = useSuggestionsOf(useStoryButtons(state), state).filter(({ id }) => id !== kill?.id);
  const redKill = kill && isKillInBar ? ({ ...kill, emphasis: 'primary danger' } as const) : null;
  const main = kill ? redKill : (all.find(({ emphasis }) => emphasis) ?? null);
  useLayoutEffect(() => {
    useSuggestions.setState({ main, rows: rowsOf(all.filter((each) => each !== main)) });
  });
  useLayoutEffect(() => () => useSuggestions.setState(NO_SUGGESTIONS), []);
  return null;
}

/** Says why no setting is offered after a loss, if none could have prevented it. */
export function NoMitigationNote() {
  const { compare } = useWords();
  const state = useNextActionState();
  const { context, notes } = state;
  const rules = useMitigationRules(state);
  const incident = useIncidentFacts();
  if (!incident || !rules?.isLossUnpreventable(context, notes, incident)) return null;
  return (
    <p className="guide-note">
      {compare.noSettingHelps} {!rules.hasWaitFallenShort(notes) && compare.waitWouldTell}
    </p>
  );
}
