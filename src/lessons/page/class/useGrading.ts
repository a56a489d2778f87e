// Grades the links that a class has handed in. They are replayed in a separate worker, so that the page's run
// goes on.
import { useEffect, useState } from 'react';
import { versionsOf } from '../../versions.ts';
import type { Lesson } from '../../lesson.ts';
import type { PastedLink } from '../../class/pasted.ts';
import { engineOver } from '../../play/replay.ts';
import type { Engine } from '../../play/replay.ts';
import { judge } from '../../class/verdict.ts';
import type { Row } from '../../class/verdict.ts';
import { startEngine } from '../../../worker/page/startEngine.ts';

export interface GradingProgress {
  readonly rows: readonly Row[];
  readonly hasFailed: boolean;
}

/**
 * Grades the links and returns the results so far, which grow one row at a time. It starts over when the
 * links or lessons change.
 */
export function useGrading(links: readonly PastedLink[], customLessons: readonly Lesson[]): GradingProgress {
  const [progress, setProgress] = useState<GradingProgress>({ rows: [], hasFailed: false });
  useEffect(() => {
    const job: { engine: Engine | null; isCancelled: boolean } = { engine: null, isCancelled: false };
    const gradeAll = async () => {
      setProgress({ rows: [], hasFailed: false });
      if (links.length === 0) return;
      const engine = engineOver(await startEngine());
      job.engine = engine;
      if (!job.isCancelled)
        for await (const row of judge(links, { engine, versionsOf, own: customLessons, numbers: null })) {
          if (job.isCancelled) return;
          setProgress(({ rows }) => ({ rows: [...rows, row], hasFailed: false }));
        }
      engine.close();
    };
    gradeAll().catch(() => job.isCancelled || setProgress(({ rows }) => ({ rows, hasFailed: true })));
    return () => {
      job.isCancelled = true;
      job.engine?.close();
    };
  }, [links, customLessons]);
  return progress;
}
