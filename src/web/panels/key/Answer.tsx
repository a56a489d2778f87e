// The two lines at the field: the user's latest command with its reply and reason, or why an action was refused.
import { useLayoutEffect } from 'react';
import type { ReactNode } from 'react';
import { create } from 'zustand';
import type { Catalogue } from '../../../i18n/index.ts';
import { answerOf } from '../../../story/answer/index.ts';
import type { Answer as FullAnswer, AnswerText } from '../../../story/answer/index.ts';
import { beside, front } from '../../store/index.ts';
import type { Problem } from '../../store/index.ts';
import { useUnsentLine } from '../../store/actions/unsentLine.ts';
import type { UnsentLine } from '../../store/actions/unsentLine.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { ReloadButton } from '../../ui/loading/LoadError.tsx';
import { RunStoresContext, useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useWords } from '../../ui/words.tsx';
import { useHeadlineInput } from '../story/useHeadlineInput.ts';
import { usePausedEnd } from '../story/usePausedEnd.ts';

const AdviceButton = lazyComponent(
  () => import('./AdviceButton.tsx').then((module) => module.AdviceButton),
  null,
);

/** How many places for the answer the page shows. */
const usePlaceCount = create<number>()(() => 0);

/** From this length on, a reply may wrap, and its reason follows as running text. */
const MIN_LONG_REPLY_CHARS = 28;

const marks = { error: '✕', warning: '!', none: '' } as const;

interface ShownAnswer extends AnswerText, Partial<Pick<FullAnswer, 'advising'>> {
  readonly isLong?: boolean;
  readonly remedy?: ReactNode;
}

function refusalOf(problem: Problem | null, { trouble }: Catalogue): ShownAnswer | null {
  if (problem?.kind !== 'action') return null;
  const { error } = problem;
  return {
    command: '',
    reply: trouble.refusedAction,
    reason: typeof error === 'string' ? trouble.pressRefused[error] : trouble.actionRefused(error),
    severity: 'warning',
    isLong: true,
    remedy: error === 'partMissing' && <ReloadButton otherwise={trouble.checkConnection} />,
  };
}

function unsentAnswerOf(
  { line, typed }: UnsentLine,
  { commands, key: { field } }: Catalogue,
): ShownAnswer | null {
  if (typed.type === 'nothing') return null;
  const reason = typed.type === 'needsTerminal' ? field.needsTerminal(typed.command) : field[typed.type];
  return { command: line, reply: commands.noReply.unsent, reason, severity: 'warning' };
}

function useRefusal(): ShownAnswer | null {
  return refusalOf(
    useRunState((state) => state.problem),
    useWords(),
  );
}

function useAnswer(): ShownAnswer | null {
  const words = useWords();
  const refusal = useRefusal();
  const unsent = useUnsentLine();
  const facts = useHeadlineInput();
  const keyView = useRunState((state) => state.keyView);
  const pausedAt = usePausedEnd();
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  if (refusal) return refusal;
  if (unsent) return unsentAnswerOf(unsent, words);
  const answer = facts && answerOf(facts, words, { keyView, pausedAt });
  if (!answer) return null;
  // In a lesson's case, the reason would give the fault away.
  if (isStoryHidden) return { ...answer, reason: '', advising: undefined, isLong: true };
  return {
    ...answer,
    isLong: answer.reply.length >= MIN_LONG_REPLY_CHARS,
  };
}

function AnswerLines({
  answer,
  letter,
}: {
  readonly answer: ShownAnswer;
  readonly letter?: string | undefined;
}) {
  const { command, reply, reason, severity, isLong, remedy } = answer;
  return (
    <p
      className="answer-lines"
      data-severity={severity}
      data-long={isLong}
      data-command={Boolean(command)}
      title={`${reply} ${reason}`}
    >
      <span className="answer-exchange">
        {letter && <b className="answer-world">{`${letter} `}</b>}
        {command && <code className="answer-command">{command}</code>}
        {command && <span className="answer-arrow">{' → '}</span>}
        <samp className="answer-reply" data-mark={marks[severity]}>
          {reply}
        </samp>
      </span>{' '}
      <span className="answer-reason">
        {reason} {remedy}
      </span>
    </p>
  );
}

function RunAnswer({ isCompared, isFigure }: { readonly isCompared: boolean; readonly isFigure: boolean }) {
  const answer = useAnswer();
  const isFront = useRunStores() === front;
  return (
    answer && (
      <>
        <AnswerLines answer={answer} letter={isCompared ? (isFront ? 'A' : 'B') : undefined} />
        {answer.advising && isFront && !isFigure && <AdviceButton {...answer.advising} />}
      </>
    )
  );
}

/** The place of the answer. It keeps its height while it is empty. Compared runs get a line each. A figure offers no advised line. */
export function Answer({ isFigure = false }: { readonly isFigure?: boolean }) {
  const comparing = useIsComparing();
  useLayoutEffect(() => {
    usePlaceCount.setState((count) => count + 1, true);
    return () => usePlaceCount.setState((count) => count - 1, true);
  }, []);
  return (
    <div className="field-answer" role="status" data-comparing={comparing}>
      {(comparing ? [front, beside] : [front]).map((stores, index) => (
        <RunStoresContext key={index} value={stores}>
          <RunAnswer isCompared={comparing} isFigure={isFigure} />
        </RunStoresContext>
      ))}
    </div>
  );
}

/** Shows a refused action over the picture, on a page that has no place for the answer. */
export function FloatingRefusal() {
  const refusal = useRefusal();
  const hasPlace = usePlaceCount() > 0;
  return refusal && !hasPlace && <AnswerLines answer={refusal} />;
}
