// The tabs with a task's text, its hints and its solution. They share one area, so that asking for help
// pushes no control off the screen.
import type { ReactNode } from 'react';
import { useStore } from '../../../web/store/index.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { ScrollPane } from '../step/ScrollPane.tsx';
import { Prose } from '../step/Prose.tsx';
import type { WrapCode } from '../step/Prose.tsx';
import { updateStepState } from '../navigation/stepState.ts';
import type { StepState } from '../navigation/stepState.ts';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props extends StepProps {
  /** What is shown above the task's text, where it is in sight without scrolling. */
  readonly lead?: ReactNode;
  readonly text: readonly string[];
  /** The goal's checklist. It is shown below the text, and below a hint if there is room. */
  readonly goal?: ReactNode;
  readonly solution?: ReactNode;
  /** Wraps each code span in a hint, for example in a button. */
  readonly wrap?: WrapCode;
}

export function TaskTabs({ located, place, state: { hints, tab }, lead, text, goal, solution, wrap }: Props) {
  const { tabs: names } = learnTextsOf(useWords());
  const hasBegun = useStore(hasActed);
  const revealedHints = located.step.challenge?.hints.slice(0, hints) ?? [];
  const tabs: StepState['tab'][] = [
    'task',
    ...revealedHints.keys(),
    ...(solution ? ['solution' as const] : []),
  ];
  return (
    <div className="brief" data-tab={tab} data-begun={hasBegun} aria-live="polite">
      {tabs.length > 1 && (
        <div className="segmented brief-tabs">
          {tabs.map((each) => (
            <button
              key={each}
              type="button"
              aria-pressed={each === tab}
              onClick={() => updateStepState(place, { tab: each })}
            >
              {typeof each === 'number' ? names.hint(each + 1) : names[each]}
            </button>
          ))}
        </div>
      )}
      <ScrollPane key={tab}>
        {tab === 'task' && lead}
        {tab === 'task' && <Prose text={text} />}
        {typeof tab === 'number' && <Prose text={revealedHints.slice(tab, tab + 1)} wrap={wrap} />}
        {tab === 'solution' ? solution : goal}
      </ScrollPane>
    </div>
  );
}
