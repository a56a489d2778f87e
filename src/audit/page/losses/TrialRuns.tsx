// The runs on which a row's result is based: a plot of their outages, and buttons to watch the typical and
// the worst one.
import type { ReactNode } from 'react';
import type { Summary } from '../../../runs/study/summary.ts';
import type { TrialScenario } from '../../verdict/index.ts';
import { outcomesOf } from '../controls.ts';
import { watchScenario } from '../stage/stage.ts';
import { useAuditWords } from '../words.ts';
import { OutagePlot } from './OutagePlot.tsx';

interface Props {
  readonly scenario: TrialScenario;
  /** The transcript of the row's trial, or undefined if the row is not measured. */
  readonly transcript: string | undefined;
  readonly summary: Summary | null;
  /** Further buttons, to show after those that play a run. */
  readonly children?: ReactNode;
}

export function TrialRuns({ scenario, transcript, summary, children }: Props) {
  const texts = useAuditWords().yours;
  const hasWorst = summary !== null && summary.outage.worst !== summary.outage.median;
  return (
    <>
      {hasWorst && (
        <OutagePlot
          texts={texts}
          outcomes={outcomesOf(transcript ?? '')}
          open={(seed) => watchScenario(scenario, seed)}
        />
      )}
      <div className="control-row">
        <button type="button" onClick={() => watchScenario(scenario, summary?.typical ?? 1)}>
          {hasWorst ? texts.typical : texts.watch}
        </button>
        {hasWorst && (
          <button type="button" onClick={() => watchScenario(scenario, summary.outage.seed)}>
            {texts.worst}
          </button>
        )}
        {children}
      </div>
    </>
  );
}
