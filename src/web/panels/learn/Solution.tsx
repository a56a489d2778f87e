// Lists the steps of one solution to a task: what to type and what to press.
import { useCallback } from 'react';
import { movesOf } from '../../../lessons/play/solution';
import { isMistake } from '../../../runs/transcript';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useLater } from '../../ui/part';
import { useWords } from '../../ui/words';
import { moveText } from './moveText';
import type { LocatedStep } from './lessons';
import { solutionOf } from './playing';
import { withWholeOptions } from './Prose';
import type { WrapCode } from './Prose';

interface Props {
  readonly located: LocatedStep;
  readonly place: LessonPlace;
  readonly wrap: WrapCode | undefined;
}

export function Solution({ located, place: { seed }, wrap = (_, code) => code }: Props) {
  const words = useWords();
  const nodes = useStore((state) => state.nodes);
  const solved = useLater(useCallback(() => solutionOf(located, { seed }), [located, seed])).value;
  if (!solved || isMistake(solved)) return null;
  return (
    <section className="solution" aria-label={words.learn.tabs.solution}>
      <ol>
        {movesOf(located.part, located.step, solved.lengths, nodes).map((move, i) => (
          <li key={i}>
            {moveText(words, move, nodes)}
            {move.type === 'type' && (
              <pre>
                {move.lines.map((line, at) => (
                  <span key={at} className="command">
                    {wrap(line, withWholeOptions(line))}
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
