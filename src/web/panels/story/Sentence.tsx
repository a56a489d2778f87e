// The sentence about the present situation, above the scene, with a quiet line below it.
import { useEffect } from 'react';
import { firstScreen } from '../../firstScreen/take';
import { useDirection } from '../../store/direction';
import { useIsFirstRun } from '../../store/firstRun';
import { useStepScene } from '../../store/stepScene';
import { useRunState, useRunLive } from '../../ui/runStores';
import { useBehind, useComputing } from '../../ui/served';
import { useWords } from '../../ui/words';
import type { Known } from '../../../scene/story/facts';
import { sentenceOf } from '../../../scene/story/sentence';
import { unsaidLoss, withLoss } from '../../../scene/story/unsaidLoss';
import type { Said } from '../../../i18n';
import { hasActed } from '../time/acted';
import { useStore } from '../../store';
import { useKnown } from './useKnown';

/** Null while there is nothing to say. */
export function useHeadline(isEnd: boolean): Said | null {
  const isScripted = useStore((state) => state.isLessonKey && !hasActed(state));
  const isCompared = useStore((state) => state.comparing);
  const words = useWords();
  const authored = useDirection((direction) => direction.headline);
  const known = useKnown();
  const writesLost = useRunLive(({ totals }) => totals.writesLost);
  const { headline: ofStep, isFixed, isAsking } = useStepScene();
  const keyView = useRunState((state) => state.keyView);
  if (authored !== null) return { headline: authored, line: '' };
  if (isFixed) return { headline: ofStep ?? '', line: '' };
  if (!known) return null;
  const say = (of: Known): Said => sentenceOf(of, words, { keyView, ofStep, isScripted, isCompared });
  if (isAsking) return { headline: say(known).headline, line: '' };
  return isEnd ? withLoss(say(known), unsaidLoss(known, writesLost, say), words) : say(known);
}

export function Sentence({ isEnd = false }: { readonly isEnd?: boolean }) {
  const words = useWords();
  const { labels, served } = words;
  const howFar = useBehind(served.catchingUp.line);
  const computed = useComputing();
  const verdict = useRunState((state) => state.verdict);
  const isFirstRun = useIsFirstRun();
  const happening = useHeadline(isEnd) ?? (isFirstRun ? (firstScreen()?.said ?? null) : null);
  const sentence: Said | null = howFar
    ? { headline: served.catchingUp.headline, line: howFar }
    : computed
      ? { headline: served.catchingUp.ofCopy, line: computed }
      : (verdict?.(words) ?? happening);
  const shown = sentence?.headline ?? '';
  useEffect(() => useDirection.setState({ shown }), [shown]);
  return (
    <div className="sentence" data-essential={sentence?.essential}>
      <p className="headline">{sentence?.headline ?? labels.page.loading}</p>{' '}
      <p className="quiet">{sentence?.line}</p>
    </div>
  );
}
