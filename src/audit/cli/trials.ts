// Measures the losses that the rules leave open, as crashes under the first few seeds. Boundary: study/threads.ts runs them.
import { availableParallelism } from 'node:os';
import type { Audit, Model } from '../verdict/index.ts';
import { trialScenariosOf } from '../trials/result.ts';
import type { LossResult } from '../trials/result.ts';
import { summarise } from '../../runs/study/summary.ts';
import { yours } from '../texts/en/panel.ts';
import { printScenario } from '../trials/printScenario.ts';
import { warn } from '../../node/cli/output.ts';
import { releaseLabel, tasksOf, SINGLE_SHARD } from '../../node/cli/study/plan.ts';
import type { FinishedStudyRun } from '../../node/cli/study/plan.ts';
import { showProgress } from '../../node/cli/study/progress.ts';
import { runAll } from '../../node/cli/study/threads.ts';

/**
 * Returns the default number of runs for each loss. It falls with size, since a run's time grows with the
 * square of the number of servers.
 */
export function usualRuns({ config: { servers } }: Model): number {
  if (servers.length <= 50) return 5;
  return servers.length <= 200 ? 1 : 0;
}

export async function measure(audit: Audit, runs: number): Promise<readonly LossResult[]> {
  const { model, losses } = audit;
  const trials = losses.flatMap((loss) => {
    const { outside } = trialScenariosOf(model, loss, 'crash');
    return outside ? [{ loss, setting: '', transcript: printScenario(outside) }] : [];
  });
  const blocks = trials.map(({ setting, transcript }) => ({ setting, transcript }));
  const study = { by: releaseLabel, blocks, firstSeed: 1, runs };
  const tasks = tasksOf(study, SINGLE_SHARD);
  if (process.stderr.isTTY && tasks.length > 0) warn([`by rule: ${yours.verdict(audit).title}. Measuring …`]);
  const progress = showProgress({ all: tasks.length, left: tasks });
  const done: FinishedStudyRun[] = [];
  const onDone = (one: FinishedStudyRun): void => {
    done.push(one);
    progress.step();
  };
  await runAll({ study, tasks, threads: availableParallelism(), onDone }, new AbortController().signal);
  progress.clear();
  return losses.map((loss) => {
    const index = trials.findIndex((trial) => trial.loss === loss);
    const summary = summarise(done.filter(({ block }) => block === index));
    return { loss, fault: 'crash', summary, canLoseWrites: false };
  });
}
