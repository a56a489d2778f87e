// The top of the audit panel for the world on the stage: its verdict or why it has none, and the way to pasting.
import { currentVerdict } from '../../trials/rows.ts';
import { restoreAudit, setPasteMode } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';

function startPasting(): void {
  restoreAudit();
  setPasteMode('new');
}

export function StageVerdict() {
  const texts = useAuditWords().yours;
  const { audit, rows, summaries, unjudged } = useYourCluster();
  const current = audit && currentVerdict(audit, rows, summaries);
  const said = audit && current && texts.verdict(audit, current.verdict, current.summary);
  return (
    <div className="yours-stage">
      <h3 aria-live="polite">{said?.title}</h3>
      <p>{said ? said.line : texts.stage.unjudged[unjudged ?? 'pending']}</p>
      <p className="muted yours-small">
        {audit && texts.from(audit.model.topology.servers.length, audit.model)}{' '}
        <button type="button" className="term" onClick={startPasting}>
          {texts.stage.paste}
        </button>
      </p>
    </div>
  );
}
