// What is wrong with the cluster, the gravest first: what it costs, the rule, and the commands that fix it.
import { useMemo } from 'react';
import { findingText } from '../../../i18n';
import type { YoursTexts } from '../../../i18n';
import { useYours } from '../../store/yours';
import { findingsOf } from '../../../analysis/topology/findings';
import { useWords } from '../../ui/words';

export function FindingsList({ texts: own }: { readonly texts: YoursTexts }) {
  const texts = useWords().findings;
  const topology = useYours((state) => state.topology);
  const zones = useYours((state) => state.zones);
  const findings = useMemo(() => (topology ? findingsOf(topology, zones) : []), [topology, zones]);
  if (!topology) return null;
  const { unread } = topology;
  return (
    <>
      <h3>{findings.length > 0 ? texts.heading(findings.length) : texts.none}</h3>
      <ul className="yours-findings">
        {findings.map((finding) => {
          const { title, cost, rule, todo } = findingText(texts, finding);
          return (
            <li key={JSON.stringify(finding)} data-end={finding.severity}>
              <strong>{title}</strong>
              <span className="unseen">{texts.severities[finding.severity]}</span>
              <p>{cost}</p>
              <p className="muted">{rule}</p>
              <p>{todo}</p>
              {finding.mend.length > 0 && (
                <pre>
                  {finding.mend.map((step) => `${texts.where(step)}  ${step.argv.join(' ')}`).join('\n')}
                </pre>
              )}
            </li>
          );
        })}
      </ul>
      {findings.some(({ mend }) => mend.length > 0) && <p className="muted">{texts.readAgain}</p>}
      {unread.length > 0 && (
        <section>
          <h3>{own.unread(unread.length)}</h3>
          <ul className="yours-unread">
            {unread.slice(0, 20).map(({ line, text, why }) => (
              <li key={line}>
                {own.line(line)}: {own.why[why]} <code>{text.slice(0, 80)}</code>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
