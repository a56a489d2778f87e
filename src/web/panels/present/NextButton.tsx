// The large Next button of Present mode, which a presentation clicker presses too.
import { ChevronRight } from 'lucide-react';
import type { ClickerPress } from '../../../offers/suggestions/nextActions.ts';
import { nextScenario } from '../../../offers/suggestions/nextScenario.ts';
import { isDestructiveOffer } from '../../../offers/actions/offer.ts';
import { offerText } from '../../../offers/warnings/offerText.ts';
import { comesAfter, topicAfter } from '../../../runs/scenarios/topics.ts';
import { useStore } from '../../store/index.ts';
import { pairOf, useIsComparing, useOpenRuns } from '../../store/runs/openRuns.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { useOfferContext } from '../act/useOfferContext.ts';
import { goBackOneStep, openNextTopic, rememberStop } from './topicNavigation.ts';
import { useClickerKeys } from '../../ui/keyboard/useClickerKeys.ts';
import { useClickerPress } from './useClickerPress.ts';
import { usePressHandler } from './usePressHandler.ts';

function lookOf(next: ClickerPress): string {
  if (next === 'continue') return 'present-skip';
  return next === 'end' ? 'primary' : `present-next primary${isDestructiveOffer(next) ? ' danger' : ''}`;
}

interface Props {
  readonly mayAct: boolean;
  /** Called before Page Down or Page Up takes its step. */
  readonly onClickerKey: () => void;
}

/**
 * The button that advances a presentation. A press plays to the story's next turning point, after taking the
 * offered action if there is one. The last press opens the next scenario or topic, but a comparison ends at its
 * result, and the last topic says that it is the last. If `mayAct` is false, it only plays.
 */
export function NextButton({ mayAct, onClickerKey }: Props) {
  const { labels, offers, scenarios, topics } = useWords();
  const context = useOfferContext();
  const isServed = useIsServed();
  const next = useClickerPress({ mayAct, mayEnd: mayAct && !isServed });
  const topic = useStore(({ run }) => topicAfter(run?.preset ?? null));
  const scenario = useStore(({ run }) => nextScenario(run?.preset ?? null));
  const playBeat = usePressHandler(isServed);
  const toResult = useOpenRuns((runs) => (next === 'end' ? pairOf(runs)?.skip : null));
  const hasNextTopic = useStore(({ run }) => comesAfter(topic, run?.preset ?? null));
  const isFinished = next === 'end' && !toResult && !scenario && !hasNextTopic;
  const question = hasNextTopic ? topics.nextQuestion : topics.lastQuestion;
  const end = toResult?.text ?? (scenario ? topics.next(scenarios[scenario].title) : question);
  const isOver = useIsComparing() && next === 'end' && !toResult;
  const press = (): void => {
    if (isOver || isFinished) return;
    if (toResult) return toResult.press();
    if (next === 'end') return openNextTopic(scenario ?? topic.scenario);
    rememberStop(next !== 'continue');
    playBeat(next);
  };
  const byKey = (step: () => void) => (): void => {
    onClickerKey();
    step();
  };
  useClickerKeys({ forward: byKey(press), back: byKey(goBackOneStep) });
  if (isOver) return null;
  return (
    <button
      type="button"
      className={`present-press ${isFinished ? 'quiet' : lookOf(next)}`}
      aria-keyshortcuts="PageDown"
      aria-disabled={isFinished}
      onClick={press}
    >
      {next === 'continue' ? (
        <>
          {labels.page.presentBar.skip}
          <ChevronRight />
        </>
      ) : next === 'end' ? (
        end
      ) : (
        offerText(next, context, offers)
      )}
    </button>
  );
}
