// The headline above the picture, which describes the current situation, and the smaller line below it.
import { useEffect } from 'react';
import { prerenderedSentence } from '../../firstScreen/handover';
import { useAuthorOptions } from '../../store/figure/authorOptions';
import { useIsKillPending } from '../../ui/earlyKill';
import { useIsFirstRun } from '../../store/runs/firstRun';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay';
import { useUnsentLine } from '../../store/actions/unsentLine';
import { subjectAttributes, usePublishSubject } from './subjects';
import { useRunState, useRunLive, useRunStores } from '../../ui/runStores';
import { useLagText, useReplayProgress } from '../../ui/runStatus';
import { useWords } from '../../ui/words';
import { writesStillLost } from '../../../story/state/facts';
import type { RunFacts } from '../../../story/state/facts';
import { withPausedHint } from '../../../story/sentence/pausedHint';
import { chooseSentence } from '../../../story/sentence/sentence';
import { subjectOfAuthorText } from '../../../story/subjects/authored';
import type { SentenceWithSubject } from '../../../story/subjects/shared';
import { WHOLE_WORLD_SUBJECT } from '../../../story/subjects/subject';
import { findUnmentionedLoss, appendLoss } from '../../../story/situations/unmentionedLoss';
import type { HeadlineText } from '../../../i18n';
import { hasActed } from '../time/hasActed';
import { useStore } from '../../store';
import { useHeadlineInput } from './useHeadlineInput';
import { usePausedEnd } from './usePausedEnd';

/**
 * Returns the current headline with its second line and subject, or null before there is one. An author's or
 * a lesson's headline takes precedence. With `isEnd`, at a figure's end, it also mentions lost writes.
 */
export function useHeadline(isEnd: boolean): SentenceWithSubject | null {
  const isScripted = useStore((state) => state.isLessonKey && !hasActed(state));
  const isCompared = useStore((state) => state.comparing);
  const words = useWords();
  const authored = useAuthorOptions((direction) => direction.headline);
  const known = useHeadlineInput();
  const writesLost = useRunLive(({ totals }) => writesStillLost(totals));
  const { headline: stepHeadline, question, isFixed, isAsking, isStoryHidden } = useLessonStepDisplay();
  const keyView = useRunState((state) => state.keyView);
  const pausedAt = usePausedEnd();
  const isOwnRun = useStore(hasActed);
  const unsentLine = useUnsentLine();
  const own = authored ?? (isFixed ? (stepHeadline ?? '') : null);
  if (!known) return own === null ? null : { headline: own, line: '', subject: WHOLE_WORLD_SUBJECT };
  const say = (of: RunFacts): SentenceWithSubject =>
    chooseSentence(of, words, { keyView, stepHeadline, isScripted, isCompared, unsentLine });
  // While a lesson hides the story, the computed headline and its subject would reveal the fault to be found.
  const news = isStoryHidden ? { headline: '', line: '', subject: WHOLE_WORLD_SUBJECT } : say(known);
  const headline = own ?? news.headline;
  const asked = () => subjectOfAuthorText(`${headline} ${question}`, known, news.subject);
  if (own !== null || isAsking) return { headline, line: '', subject: asked() };
  const told = question && news.subject.nodes.length === 0 ? { ...news, subject: asked() } : news;
  if (isEnd) return appendLoss(told, findUnmentionedLoss(known, writesLost, say), words);
  return isOwnRun && pausedAt !== null ? withPausedHint(told, known, words, pausedAt) : told;
}

export function Sentence({ isEnd = false }: { readonly isEnd?: boolean }) {
  const words = useWords();
  const { labels, served } = words;
  const howFar = useLagText(served.catchingUp.line);
  const computed = useReplayProgress();
  const verdict = useRunState((state) => state.verdict);
  const isFirstRun = useIsFirstRun();
  const told = useHeadline(isEnd);
  const happening = (useIsKillPending() ? null : told) ?? (isFirstRun ? prerenderedSentence() : null);
  const sentence: HeadlineText | null = howFar
    ? { headline: served.catchingUp.headline, line: howFar }
    : computed
      ? { headline: served.catchingUp.ofCopy, line: computed }
      : (verdict?.(words) ?? happening);
  const subject = told && sentence === told ? told.subject : WHOLE_WORLD_SUBJECT;
  usePublishSubject(useRunStores(), subject);
  const shown = sentence?.headline ?? '';
  useEffect(() => useAuthorOptions.setState({ shown }), [shown]);
  return (
    <div className="sentence" data-essential={sentence?.essential}>
      <p className="headline" {...subjectAttributes(subject)}>
        {sentence?.headline ?? labels.page.loading}
      </p>{' '}
      <p className="quiet">{sentence?.line}</p>
    </div>
  );
}
