// The runs on which a row's result is based: a plot of their outages, and buttons to watch the typical and
// the worst one.
import type { ReactNode } from 'react';
import type { Summary } from '../../../runs/study/summary';
import type { Scenario } from '../../../audit/verdict';
import { outcomesOf } from './controls';
import { watch } from './stage';
import { useAuditWords } from './words';
import { Outages } from './Outages';

interface Props {
  readonly scenario: Scenario;
  /** The transcript of the row's trial, or undefined if the row is not measured. */
  readonly transcript: string | undefined;
  readonly summary: Summary | null;
  /** More buttons. */
  readonly children?: ReactNode;
}

export function Runs({ scenario, transcript, summary, children }: Props) {
  const texts = useAuditWords().yours;
  const hasWorst = summary !== null && summary.outage.worst !== summary.outage.median;
  return (
    <>
      {hasWorst && (
        <Outages
          texts={texts}
          outcomes={outcomesOf(transcript ?? '')}
          open={(seed) => watch(scenario, seed)}
        />
      )}
      <div className="yours-buttons">
        <button type="button" onClick={() => watch(scenario, summary?.typical ?? 1)}>
          {hasWorst ? texts.typical : texts.watch}
        </button>
        {hasWorst && (
          <button type="button" onClick={() => watch(scenario, summary.outage.seed)}>
            {texts.worst}
          </button>
        )}
        {children}
      </div>
    </>
  );
}
