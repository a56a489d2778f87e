// Grades the links that a class has handed in. They are replayed in a separate worker, so that the page's run
// goes on.
import { useEffect, useState } from 'react';
import { versionsOf } from '../../../../lessons/versions';
import type { Lesson } from '../../../../lessons/lesson';
import type { Pasted } from '../../../../lessons/class/pasted';
import { engineOver } from '../../../../lessons/play/replay';
import type { Engine } from '../../../../lessons/play/replay';
import { judge } from '../../../../lessons/class/verdict';
import type { Row } from '../../../../lessons/class/verdict';
import { startEngine } from '../../../../worker/page/start';

export interface Judging {
  readonly rows: readonly Row[];
  readonly hasFailed: boolean;
}

/**
 * Grades the links and returns the results so far, which grow one row at a time. It starts over when the
 * links or lessons change.
 */
export function useVerdicts(links: readonly Pasted[], own: readonly Lesson[]): Judging {
  const [judging, setJudging] = useState<Judging>({ rows: [], hasFailed: false });
  useEffect(() => {
    const held: { engine: Engine | null; isOver: boolean } = { engine: null, isOver: false };
    const work = async () => {
      setJudging({ rows: [], hasFailed: false });
      if (links.length === 0) return;
      const engine = engineOver(await startEngine());
      held.engine = engine;
      if (!held.isOver)
        for await (const row of judge(links, { engine, versionsOf, own, numbers: null })) {
          if (held.isOver) return;
          setJudging(({ rows }) => ({ rows: [...rows, row], hasFailed: false }));
        }
      engine.close();
    };
    work().catch(() => held.isOver || setJudging(({ rows }) => ({ rows, hasFailed: true })));
    return () => {
      held.isOver = true;
      held.engine?.close();
    };
  }, [links, own]);
  return judging;
}
