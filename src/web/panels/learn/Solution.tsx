// One way to the goal: what to type and what to press.
import { useCallback } from 'react';
import type { Challenge } from '../../../lessons/lesson';
import { movesOf } from '../../../lessons/solution';
import { isMistake } from '../../../runs/transcript';
import { useStore } from '../../store';
import type { LessonPlace } from '../../store';
import { useLater } from '../../ui/part';
import { useWords } from '../../ui/words';
import { buttonText } from './buttonText';
import type { LocatedStep } from './lessons';
import { solutionOf } from './playing';
import { inSight } from './inSight';

interface Props {
  readonly located: LocatedStep;
  readonly challenge: Challenge;
  readonly place: LessonPlace;
}

export function Solution({ located, challenge, place: { seed } }: Props) {
  const words = useWords();
  const nodes = useStore((state) => state.nodes);
  const solved = useLater(useCallback(() => solutionOf(located, { seed }), [located, seed])).value;
  if (!solved || isMistake(solved)) return null;
  return (
    <section className="solution" ref={inSight}>
      <h3>{words.learn.oneWay}</h3>
      <ol>
        {movesOf(located.part, challenge, solved.lengths, nodes).map((move, i) => (
          <li key={i}>
            {move.type === 'type' ? (
              <>
                {words.learn.type}
                <pre>{move.lines.join('\n')}</pre>
              </>
            ) : (
              words.learn.press(buttonText(words, move.action, nodes))
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}
