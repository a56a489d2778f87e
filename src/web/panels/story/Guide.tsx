// Places what the page suggests: the main button in the action bar, and the rows that follow the story.
import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { chapterText } from '../../../story/chapters/text.ts';
import { useIsAskingWhatIf } from '../../store/page/settingsTab.ts';
import { useIsKillPending } from '../../ui/run/earlyKill.ts';
import { focusNextSteps, isKeyboardFocus } from '../../ui/keyboard/focus.ts';
import { useWords } from '../../ui/words.tsx';
import { JobLine } from './job/lazyJob.tsx';
import { NoMitigationNote, useSuggestions } from './NextActions.tsx';
import type { Suggestion } from './NextActions.tsx';
import { useChapters, useUpcomingSteps } from './useChapters.ts';
import { useAwaitsPlay, useOpeningText } from './useStoryExtras.ts';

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

/** The number of Latin letters that fit into the main button at its usual size. */
const MAX_SHORT_TEXT_LENGTH = 28;

/** Whether a text needs smaller letters. A Hangul syllable is as wide as two Latin letters. */
const isLongText = (text: string): boolean =>
  text.replaceAll(/[가-힣]/g, '..').length > MAX_SHORT_TEXT_LENGTH;

interface ButtonProps {
  readonly of: Suggestion;
  readonly className: string;
  readonly children?: ReactNode;
}

function SuggestionButton({ of, className, children }: ButtonProps) {
  return (
    <button
      type="button"
      className={className}
      data-length={isLongText(of.text) ? 'long' : undefined}
      onClick={() => {
        const isByKeyboard = isKeyboardFocus();
        of.press();
        if (isByKeyboard) focusNextSteps(); // the next suggestion is one Tab away
      }}
    >
      {of.text}
      {children}
    </button>
  );
}

function MainButton() {
  const { main } = useSuggestions();
  const isKillPending = useIsKillPending();
  const isAsking = useIsAskingWhatIf();
  return (
    main &&
    !isAsking &&
    !isKillPending && <SuggestionButton key={main.id} of={main} className={`large ${main.emphasis}`} />
  );
}

/** The place of the main button. It holds the keyboard's focus while one button replaces another. */
export function MainAction() {
  const { gestures } = useWords();
  return (
    <div className="next-steps" role="group" aria-label={gestures.nextSteps} tabIndex={-1}>
      <MainButton />
    </div>
  );
}

/** The rows after the story. A phone's drawer covers the action bar, so there the main button comes first. */
export function Guide({ hasMainButton }: { readonly hasMainButton: boolean }) {
  const { menus } = useWords();
  const { rows } = useSuggestions();
  return (
    <>
      <NoMitigationNote />
      <section className="guide next-steps" aria-label={menus.guide} tabIndex={-1}>
        {hasMainButton && <MainButton />}
        {rows.map((row) => (
          <SuggestionButton key={row.id} of={row} className="suggestion">
            <ChevronRight />
          </SuggestionButton>
        ))}
      </section>
    </>
  );
}
