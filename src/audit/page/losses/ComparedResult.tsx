// Shows a row's second result, with the other timeout or version that the user is trying.
import type { ReactNode } from 'react';
import { ruleVersionsOf } from '../../verdict/index.ts';
import type { Audit } from '../../verdict/index.ts';
import type { Trial } from '../../trials/rows.ts';
import { useAuditWords } from '../words.ts';

interface Props {
  readonly audit: Audit;
  readonly trial: Trial | null;
  readonly children: ReactNode;
}

export function ComparedResult({ audit, trial, children }: Props) {
  const texts = useAuditWords().yours;
  const rules = trial && ruleVersionsOf(trial.scenario);
  return (
    <span>
      <em>{rules && rules !== ruleVersionsOf(audit.model) ? rules : texts.then}:</em> {children}
    </span>
  );
}
