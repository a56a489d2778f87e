// Lists the steps of one solution to a task: what to type and what to press.
import { useCallback } from 'react';
import { movesOf } from '../../play/solution.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { useLazyImport } from '../../../web/ui/loading/lazyComponent.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { solutionMoveText } from './moveText.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { solutionTimeRange } from '../navigation/timeRanges.ts';
import { withUnbrokenOptions } from '../step/unbrokenOptions.tsx';
import type { WrapCode } from '../step/Prose.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';

interface Props {
  readonly located: LocatedStep;
  readonly place: LessonPlace;
  readonly wrap: WrapCode | undefined;
}

export function TaskSolution({ located, place: { seed }, wrap = (_, code) => code }: Props) {
  const words = useWords();
  const nodes = useStore((state) => state.nodes);
  const solved = useLazyImport(
    useCallback(() => solutionTimeRange(located, { seed }), [located, seed]),
  ).value;
  if (!solved || isMistake(solved)) return null;
  return (
    <section className="solution" aria-label={learnTextsOf(words).tabs.solution}>
      <ol>
        {movesOf(located.part, located.step, solved.lengths, nodes).map((move, i) => (
          <li key={i}>
            {solutionMoveText(words, move, nodes)}
            {move.type === 'type' && (
              <pre>
                {move.lines.map((line, at) => (
                  <span key={at} className="command">
                    {wrap(line, withUnbrokenOptions(line))}
                  </span>
                ))}
              </pre>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}
