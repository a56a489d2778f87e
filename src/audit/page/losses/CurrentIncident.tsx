// The notice at the top of the audit panel for a deployment that has an incident now: what is wrong, and the
// commands that fix it.
import { useMemo } from 'react';
import type { Audit, AuditVerdict } from '../../verdict/index.ts';
import { findingsOf } from '../../findings/findings.ts';
import { findingParts } from '../../texts/findings.ts';
import { useAuditWords } from '../words.ts';
import { Advice } from '../findings/Advice.tsx';
import { CommandList } from '../CommandList.tsx';

const incidentVerdicts: readonly AuditVerdict['type'][] = [
  'downNow',
  'failingOver',
  'reportedDown',
  'unreached',
  'twoMasters',
];

export function CurrentIncident({ audit }: { readonly audit: Audit }) {
  const words = useAuditWords();
  const { model, verdict } = audit;
  const isTroubled = incidentVerdicts.includes(verdict.type);
  const findings = useMemo(
    () => (isTroubled ? findingsOf(model).filter(({ severity }) => severity === 'down') : []),
    [model, isTroubled],
  );
  if (!isTroubled) return null;
  return (
    <ul className="yours-losses yours-incident">
      <li className="yours-now" data-end={verdict.type === 'failingOver' ? 'back' : 'down'}>
        <strong>{words.yours.now}</strong>
        {findings.length === 0 && (
          <p>
            {words.yours.verdict(audit).line} {words.yours.remedyNow(audit)}
          </p>
        )}
        {findings.map((finding) => {
          const { title, todo, afterwards } = findingParts(words.findings, finding);
          return (
            <div key={title} className="yours-more">
              <p>{title}</p>
              <Advice className="yours-small" text={todo} />
              <CommandList steps={finding.commands} />
              {afterwards && <Advice className="yours-small" text={afterwards} />}
            </div>
          );
        })}
      </li>
    </ul>
  );
}
