// The headline above the picture, which describes the current situation, and the smaller line below it.
import { useEffect } from 'react';
import { prerenderedSentence } from '../../firstScreen/handover.ts';
import { useAuthorOptions } from '../../store/figure/authorOptions.ts';
import { useIsKillPending } from '../../ui/run/earlyKill.ts';
import { useIsFirstRun } from '../../store/runs/firstRun.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { subjectAttributes, usePublishSubject } from './subjects.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useLagText, useReplayProgress } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { sentenceOf } from '../../../story/sentence/index.ts';
import { subjectOfAuthorText } from '../../../story/subjects/authored.ts';
import type { SentenceWithSubject } from '../../../story/subjects/shared.ts';
import { WHOLE_WORLD_SUBJECT } from '../../../story/subjects/subject.ts';
import type { Mode } from '../../../story/facts/fact.ts';
import { hasActed } from '../time/hasActed.ts';
import { front, useStore } from '../../store/index.ts';
import { useIsComparing } from '../../store/runs/openRuns.ts';
import { ServerMentions } from './ServerMentions.tsx';
import { useHeadlineInput } from './useHeadlineInput.ts';

interface SentenceProps {
  /** Whether this is an embedded figure, in which a command may lead the sentence. */
  readonly isFigure?: boolean;
  /** Whether the figure has played to its end. */
  readonly isEnd?: boolean;
}

type ShownSentence = SentenceWithSubject & { readonly essential?: string | undefined };

function useMode(isFigure: boolean): Mode {
  const comparing = useIsComparing();
  return useStore(({ presenting, opened }) => {
    if (comparing) return 'comparison';
    if (opened?.world.lesson !== undefined) return 'lesson';
    return isFigure || presenting ? 'figure' : 'playground';
  });
}

/**
 * Returns the current headline with its second line and subject, or null before there is one. An author's or
 * a lesson's headline takes precedence.
 */
export function useHeadline({ isFigure = false, isEnd = false }: SentenceProps = {}): ShownSentence | null {
  const mode = useMode(isFigure);
  const isScripted = useStore((state) => state.isLessonKey && !hasActed(state));
  const words = useWords();
  const authored = useAuthorOptions((direction) => direction.headline);
  const facts = useHeadlineInput();
  const { headline: stepHeadline, question, isFixed, isAsking, isStoryHidden } = useLessonStepDisplay();
  const keyView = useRunState((state) => state.keyView);
  const own = authored ?? (isFixed ? (stepHeadline ?? '') : null);
  if (!facts) return own === null ? null : { headline: own, line: '', subject: WHOLE_WORLD_SUBJECT };
  // While a lesson hides the story, the computed headline and its subject would reveal the fault to be found.
  const news = isStoryHidden
    ? { headline: '', line: '', subject: WHOLE_WORLD_SUBJECT }
    : sentenceOf(facts, words, { mode, keyView, stepHeadline, isScripted, isEnd });
  const headline = own ?? news.headline;
  const current = authored === null ? { ...news.subject, isAboutSlots: false } : news.subject;
  const asked = () => subjectOfAuthorText(`${headline} ${question}`, facts, current);
  if (own !== null || isAsking) return { headline, line: '', subject: asked() };
  return question && news.subject.nodes.length === 0 ? { ...news, subject: asked() } : news;
}

export function Sentence(props: SentenceProps) {
  const words = useWords();
  const { labels, served } = words;
  const howFar = useLagText(served.catchingUp.line);
  const computed = useReplayProgress();
  const stores = useRunStores();
  const isComparing = useIsComparing() && stores === front;
  const verdict = useRunState((state) => state.verdict);
  const isFirstRun = useIsFirstRun();
  const told = useHeadline(props);
  const happening = (useIsKillPending() ? null : told) ?? (isFirstRun ? prerenderedSentence() : null);
  const sentence: Omit<ShownSentence, 'subject'> | null = howFar
    ? { headline: served.catchingUp.headline, line: howFar }
    : computed
      ? {
          headline: isComparing ? served.catchingUp.ofComparison : served.catchingUp.ofCopy,
          line: computed,
        }
      : (verdict?.say(words) ?? happening);
  const subject = told && sentence === told ? told.subject : WHOLE_WORLD_SUBJECT;
  usePublishSubject(stores, subject);
  const shown = sentence?.headline ?? '';
  useEffect(() => useAuthorOptions.setState({ shown }), [shown]);
  return (
    <div className="sentence" data-essential={sentence?.essential}>
      <p className="headline" {...subjectAttributes(subject)}>
        <ServerMentions text={sentence?.headline ?? labels.page.loading} />
      </p>{' '}
      <p className="quiet">{sentence?.line}</p>
    </div>
  );
}
