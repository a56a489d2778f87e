// The tab with the audit's findings, most severe first. Each has its cost, its rule, and the commands that
// fix it.
import { useMemo } from 'react';
import type { Audit } from '../../verdict/index.ts';
import { findingsOf } from '../../findings/findings.ts';
import { findingParts, noFindingsText } from '../../texts/findings.ts';
import { urgencyOf } from '../../advice/findings.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';
import { Advice } from './Advice.tsx';
import { CommandList } from '../CommandList.tsx';

export function FindingsList({ audit: { model, isPlaced } }: { readonly audit: Audit }) {
  const texts = useAuditWords().findings;
  const logs = useYourCluster((state) => state.logs);
  const findings = useMemo(
    () => findingsOf(logs ? logs.reader.addWatchedNodesToModel(model, logs.story) : model),
    [model, logs],
  );
  if (findings.length === 0) return <p>{noFindingsText(texts, isPlaced)}</p>;
  return (
    <>
      <h3>{texts.heading(findings.length)}</h3>
      <ul className="yours-findings">
        {findings.map((finding) => {
          const { title, cost, rule, todo, afterwards } = findingParts(texts, finding);
          return (
            <li key={JSON.stringify(finding)} data-end={finding.severity}>
              <strong>{title}</strong>
              <span className="unseen">{texts.severities[urgencyOf(finding)]}</span>
              <p>{cost}</p>
              <p className="muted">{rule}</p>
              <Advice text={todo} />
              <CommandList steps={finding.commands} />
              {afterwards && <Advice text={afterwards} />}
            </li>
          );
        })}
      </ul>
      {findings.some(({ commands }) => commands.length > 0) && <p className="muted">{texts.readAgain}</p>}
    </>
  );
}
