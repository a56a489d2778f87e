// A row's second result: with the timeout or version that is tried.
import type { ReactNode } from 'react';
import { rulesOf } from '../../../analysis/audit';
import type { Audit } from '../../../analysis/audit';
import type { Trial } from '../../../runs/rows';
import { useWords } from '../../ui/words';

interface Props {
  readonly audit: Audit;
  readonly trial: Trial | null;
  readonly children: ReactNode;
}

export function OtherResult({ audit, trial, children }: Props) {
  const texts = useWords().yours;
  const rules = trial && rulesOf(trial.scenario);
  return (
    <span>
      <em>{rules && rules !== rulesOf(audit.model) ? rules : texts.then}:</em> {children}
    </span>
  );
}
