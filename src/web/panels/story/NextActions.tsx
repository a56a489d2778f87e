// The buttons that suggest what to do next. Boundary: `nextActions` decides which there are, and Guide.tsx
// places them.
import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { isUsersFaultOrRepair } from '../../../story/chapters/entries.ts';
import { hasStoryBegun, isAtRest } from '../../../story/chapters/forecast.ts';
import { keyText } from '../../../story/commands/text.ts';
import { restOfJob } from '../../../offers/gestures/restOfMove.ts';
import { isScriptAhead } from '../../../offers/suggestions/guideProgress.ts';
import { SUGGESTED_VALUE } from '../../../offers/suggestions/keyOffers.ts';
import { hasWaitFallenShort, isLossUnpreventable } from '../../../offers/mitigation/mitigation.ts';
import type { IncidentFacts } from '../../../offers/mitigation/mitigation.ts';
import { nextActions } from '../../../offers/suggestions/nextActions.ts';
import type { NextActionState, StoryButton } from '../../../offers/suggestions/nextActions.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { hasJob, isAllWritable } from '../../../story/state/run.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { controls, useStore } from '../../store/index.ts';
import { auditHistoryEntries } from '../../store/saving/auditHistory.ts';
import { setDrawerOpen } from '../../store/page/drawer.ts';
import { triedOf, useOpenRuns, useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { focusNextSteps, focusStage, isKeyboardFocus } from '../../ui/keyboard/focus.ts';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { useRunLive, useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useQuery } from '../../ui/run/useQuery.ts';
import { useWords } from '../../ui/words.tsx';
import { useStageSuggestion } from '../act/NodeActions.tsx';
import { performOffer, performAndFocus } from '../act/performOffer.ts';
import { openScenario } from '../act/openScenario.ts';
import { useNextActionState } from '../act/useNextActionState.ts';
import { replay } from '../time/restart.ts';
import { useChapters, useUpcomingSteps } from './useChapters.ts';

/** An action that the page offers with one button. */
export interface Suggestion {
  readonly id: string;
  readonly text: string;
  readonly title?: string;
  /** The classes that make it the main button, if it is that. */
  readonly emphasis?: 'primary' | 'primary danger' | undefined;
  readonly press: () => void;
}

type NavigationButton = Extract<
  StoryButton,
  { type: 'mitigation' | 'stopComparing' | 'nextScenario' | 'nextTopic' | 'replay' }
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
    case 'replay':
      return { id, text: words.chapters.replay, press: replay };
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

const NO_COST = { lostInIncident: 0, unservedInIncident: 0, writesAtRisk: 0 };

/** Returns the incident's cost for the choice of a mitigation, or undefined in a lesson's or an audit's run. */
function useIncidentFacts(): IncidentFacts | undefined {
  const stores = useRunStores();
  const isOwnRun = useStore(
    ({ opened }) =>
      opened !== null && !opened.world.lesson && !auditHistoryEntries.has(opened.world.timeline),
  );
  // The cost grows with every frame of an outage, during which no mitigation is offered.
  const isServed = useRunState(isAllWritable);
  const cost = useRunLive(
    useShallow(({ totals: { lostInIncident, unservedInIncident, writesAtRisk } }) =>
      isOwnRun && isServed && writesAtRisk === 0
        ? { lostInIncident, unservedInIncident, writesAtRisk }
        : undefined,
    ),
  );
  // The outage of a client with a fixed address has no end to wait for.
  const isFixed = useRunState(
    ({ run }) => hasJob(run?.config) && run?.config['client-discovery'] === 'fixed',
  );
  const known = cost ?? (isOwnRun && isFixed && !isServed ? NO_COST : undefined);
  return known && { ...known, past: controls.pastActions(stores) };
}

function useStoryButtons(state: NextActionState): readonly StoryButton[] {
  const chapters = useChapters();
  const coming = useUpcomingSteps(chapters);
  const timeline = useRunState(({ strip }) => strip.actions);
  const buttons = nextActions(state, {
    place: 'story',
    hasBegun: hasStoryBegun(chapters),
    isAtRest: coming !== null && isAtRest(coming),
    hasPersonActed: chapters.some(isUsersFaultOrRepair),
    isScriptAhead: useRunLive(({ at }) => isScriptAhead(at, timeline, state.preset)),
    isPlaying: useRunState(({ playing }) => playing),
    incident: useIncidentFacts(),
    tried: useOpenRuns(triedOf)?.mitigation ?? null,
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

/**
 * Returns the suggested actions with the main one first, and the ways to go on. A screen has one main button,
 * so the stage's Kill takes that role from the story. A phone has no button on its stage, so Kill is listed here.
 */
export function useSuggestions() {
  const words = useWords();
  const state = useNextActionState();
  const isPhone = useIsPhoneLayout();
  const onStage = useStageSuggestion(state, true);
  const all = useSuggestionsOf(useStoryButtons(state), state);
  const kill =
    onStage && suggestionOf({ type: 'offer', offer: onStage.offer, isPrimary: true }, state, words);
  const mitigationLink = all.find(({ id, emphasis }) => id === 'mitigation' && !emphasis);
  const offered = all
    .filter((each) => each !== mitigationLink && !['replay', 'nextTopic', kill?.id].includes(each.id))
    .toSorted((a, b) => Number(b.emphasis !== undefined) - Number(a.emphasis !== undefined));
  const actions: Suggestion[] = offered.map((each) => (kill ? { ...each, emphasis: undefined } : each));
  if (kill && isPhone) actions.unshift({ ...kill, emphasis: 'primary danger' });
  return {
    actions,
    mitigationLink,
    replay: all.find(({ id }) => id === 'replay'),
    nextTopic: all.find(({ id }) => id === 'nextTopic'),
  };
}

/** Says why no setting is offered after a loss, if none could have prevented it. */
export function NoMitigationNote() {
  const { compare } = useWords();
  const { context, notes } = useNextActionState();
  const incident = useIncidentFacts();
  if (!incident || !isLossUnpreventable(context, notes, incident)) return null;
  return (
    <p className="guide-note">
      {compare.noSettingHelps} {!hasWaitFallenShort(notes) && compare.waitWouldTell}
    </p>
  );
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
