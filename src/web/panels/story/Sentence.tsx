// The headline above the picture, which describes the current situation, and the smaller line below it.
import { useEffect } from 'react';
import { firstSentence } from '../../firstScreen/take';
import { useDirection } from '../../store/direction';
import { useIsKillPending } from '../../ui/earlyKill';
import { useIsFirstRun } from '../../store/firstRun';
import { useStepScene } from '../../store/stepScene';
import { subjectAttributes, useSubject } from './subjects';
import { useRunState, useRunLive, useRunStores } from '../../ui/runStores';
import { useBehind, useComputing } from '../../ui/served';
import { useWords } from '../../ui/words';
import { writesStillLost } from '../../../story/state/facts';
import type { Known } from '../../../story/state/facts';
import { sentenceOf } from '../../../story/headline/sentence';
import { authoredSubject } from '../../../story/headline/subjects/authored';
import type { Told } from '../../../story/headline/subjects/shared';
import { wholeWorld } from '../../../story/headline/subject';
import { unsaidLoss, withLoss } from '../../../story/headline/unsaidLoss';
import type { Said } from '../../../i18n';
import { hasActed } from '../time/acted';
import { useStore } from '../../store';
import { useKnown } from './useKnown';

/**
 * Returns the current headline with its second line and subject, or null before there is one. An author's or
 * a lesson's headline takes precedence. With `isEnd`, at a figure's end, it also mentions lost writes.
 */
export function useHeadline(isEnd: boolean): Told | null {
  const isScripted = useStore((state) => state.isLessonKey && !hasActed(state));
  const isCompared = useStore((state) => state.comparing);
  const words = useWords();
  const authored = useDirection((direction) => direction.headline);
  const known = useKnown();
  const writesLost = useRunLive(({ totals }) => writesStillLost(totals));
  const { headline: ofStep, question, isFixed, isAsking, isStoryHidden } = useStepScene();
  const keyView = useRunState((state) => state.keyView);
  const own = authored ?? (isFixed ? (ofStep ?? '') : null);
  if (!known) return own === null ? null : { headline: own, line: '', subject: wholeWorld };
  const say = (of: Known): Told => sentenceOf(of, words, { keyView, ofStep, isScripted, isCompared });
  // While a lesson hides the story, the computed headline and its subject would reveal the fault to be found.
  const news = isStoryHidden ? { headline: '', line: '', subject: wholeWorld } : say(known);
  const headline = own ?? news.headline;
  const asked = () => authoredSubject(`${headline} ${question}`, known, news.subject);
  if (own !== null || isAsking) return { headline, line: '', subject: asked() };
  const told = question && news.subject.nodes.length === 0 ? { ...news, subject: asked() } : news;
  return isEnd ? withLoss(told, unsaidLoss(known, writesLost, say), words) : told;
}

export function Sentence({ isEnd = false }: { readonly isEnd?: boolean }) {
  const words = useWords();
  const { labels, served } = words;
  const howFar = useBehind(served.catchingUp.line);
  const computed = useComputing();
  const verdict = useRunState((state) => state.verdict);
  const isFirstRun = useIsFirstRun();
  const told = useHeadline(isEnd);
  const happening = (useIsKillPending() ? null : told) ?? (isFirstRun ? firstSentence() : null);
  const sentence: Said | null = howFar
    ? { headline: served.catchingUp.headline, line: howFar }
    : computed
      ? { headline: served.catchingUp.ofCopy, line: computed }
      : (verdict?.(words) ?? happening);
  const subject = told && sentence === told ? told.subject : wholeWorld;
  useSubject(useRunStores(), subject);
  const shown = sentence?.headline ?? '';
  useEffect(() => useDirection.setState({ shown }), [shown]);
  return (
    <div className="sentence" data-essential={sentence?.essential}>
      <p className="headline" {...subjectAttributes(subject)}>
        {sentence?.headline ?? labels.page.loading}
      </p>{' '}
      <p className="quiet">{sentence?.line}</p>
    </div>
  );
}
