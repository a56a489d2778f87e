// Warns of a goal that names a server which does not exist, even after the task's solution. It is shown in
// every step of a custom lesson, so that the author sees it at once.
import { useCallback } from 'react';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import type { Lesson } from '../../lesson.ts';
import { unknownServerIn } from '../../play/unknownServer.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { useLazyImport } from '../../../web/ui/loading/lazyComponent.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { locatedStepsOf } from '../navigation/lessons.ts';
import { solutionTimeRange } from '../navigation/timeRanges.ts';

interface Props {
  readonly lesson: Lesson;
  readonly seed: number | null;
}

async function findUnknownServer({ lesson, seed }: Props): Promise<{ line: number; name: string } | null> {
  for (const located of locatedStepsOf(lesson))
    for (const { fact, line } of located.step.challenge?.goal ?? []) {
      if (fact.name === null) continue;
      const solved = await solutionTimeRange(located, { seed });
      const name = isMistake(solved) ? undefined : unknownServerIn(fact, solved.processes);
      if (name) return { line, name };
    }
  return null;
}

export function UnknownServerWarning({ lesson, seed }: Props) {
  const texts = learnTextsOf(useWords());
  const unknown = useLazyImport(useCallback(() => findUnknownServer({ lesson, seed }), [lesson, seed])).value;
  return unknown && <p className="refused">{texts.unknownServer(unknown.line, unknown.name)}</p>;
}
