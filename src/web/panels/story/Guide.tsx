// What the page suggests and what can be taken back: the guide at the foot of the panel, and on a phone its
// first button alone.
import { chapterText } from '../../../story/chapters/text.ts';
import { controls, useStore } from '../../store/index.ts';
import { useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { useIsKillPending } from '../../ui/run/earlyKill.ts';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { usePanelSize } from '../../store/page/drawer.ts';
import { useIsPhoneLayout } from '../../ui/browser/phoneLayout.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { actionText, filterUserActions } from '../time/actionText.ts';
import { JobLine } from './job/lazyJob.tsx';
import { NextSteps, NoMitigationNote, SuggestionButton, useSuggestions } from './NextActions.tsx';
import type { Suggestion } from './NextActions.tsx';
import { useAwaitsPlay, useChapters, useOpeningText, useUpcomingSteps } from './useChapters.ts';

/** Returns those of Undo, Redo and Start again that are possible now. */
function useUndoActions(): readonly Suggestion[] {
  const words = useWords();
  const { undo, redo } = useStore((state) => state.branches);
  const hasOwn = useStore(({ branches, strip }) => filterUserActions(branches, strip.actions).length > 0);
  const isReplaying = useReplayedMitigation() !== null;
  if (useIsServed() || isReplaying) return [];
  return [
    hasOwn && undo && { text: words.time.undo, title: actionText(words, undo.action), press: controls.undo },
    redo && { text: words.time.redo, title: actionText(words, redo.action), press: controls.redo },
    hasOwn && { text: words.time.restart, title: words.time.restartHelp, press: controls.startOver },
  ]
    .filter((action) => action !== false && action !== null)
    .map(({ text, title, press }) => ({
      id: text,
      text,
      title,
      press() {
        press();
        focusStage();
      },
    }));
}

/** The title of the story's latest step or of its opening, or how to go on after an action in a paused run. */
export function LatestStep() {
  const words = useWords();
  const chapters = useChapters();
  const opening = useOpeningText(chapters, useUpcomingSteps(chapters));
  const latest = chapters.at(-1);
  if (useAwaitsPlay(chapters)) return <p className="guide-step">{words.chapters.paused}</p>;
  return (
    <p className="guide-step">
      <JobLine>{(latest ? chapterText(latest, words) : opening)?.title}</JobLine>
    </p>
  );
}

/** The number of suggestions that look like buttons. Further ones are text links. */
const MAX_BUTTONS = 2;

/**
 * The suggested actions, above a row of text links. With `hasStep`, the latest step comes first. A phone shows
 * only the story's best action, after the stage's Kill, until its drawer is pulled up.
 */
export function Guide({ hasStep = false }: { readonly hasStep?: boolean }) {
  const { menus, topics } = useWords();
  const { actions, mitigationLink, replay, nextTopic } = useSuggestions();
  const hasChapters = useChapters().length > 0;
  const isPhone = useIsPhoneLayout();
  const { isTall } = usePanelSize();
  const hasStageKill = actions[0]?.emphasis === 'primary danger';
  const links = [
    ...useUndoActions(),
    ...(replay ? [replay] : []),
    ...(mitigationLink && isPhone ? [mitigationLink] : []),
  ];
  return (
    <section className="guide" aria-label={menus.guide}>
      {hasStep && hasChapters && <LatestStep />}
      {!hasStep && <NoMitigationNote />}
      <NextSteps>
        {(isPhone && !isTall ? actions.slice(0, hasStageKill ? 2 : 1) : actions).map((action, index) => (
          <SuggestionButton key={action.id} of={action} className={index < MAX_BUTTONS ? 'large' : 'link'} />
        ))}
        {mitigationLink && !isPhone && <SuggestionButton of={mitigationLink} className="link" />}
      </NextSteps>
      <div className="guide-links">
        {links.map((link) => (
          <SuggestionButton key={link.id} of={link} className="link" />
        ))}
        {nextTopic && (
          <SuggestionButton
            of={{ ...nextTopic, text: topics.nextQuestion, title: nextTopic.text }}
            className="link next-topic"
          />
        )}
      </div>
    </section>
  );
}

/** The one button at the foot of a phone: the best suggestion, or Undo while there is none. */
export function MainAction() {
  const { actions, replay, nextTopic } = useSuggestions();
  const [undo] = useUndoActions();
  const isKillPending = useIsKillPending();
  const action = actions[0] ?? nextTopic ?? undo ?? replay;
  return (
    <NextSteps>
      {action && !isKillPending && <SuggestionButton key={action.id} of={action} className="large" />}
    </NextSteps>
  );
}
