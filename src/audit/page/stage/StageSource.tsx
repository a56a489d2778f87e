// The top of the audit panel for the world on the stage: what is judged or why nothing is, and the way to pasting.
import { restoreAudit, setPasteMode } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';

function startPasting(): void {
  restoreAudit();
  setPasteMode('new');
}

export function StageSource() {
  const texts = useAuditWords().yours;
  const audit = useYourCluster((state) => state.audit);
  const unjudged = useYourCluster((state) => state.unjudged);
  return (
    <div className="yours-stage">
      {!audit && <p>{texts.stage.unjudged[unjudged ?? 'pending']}</p>}
      <p className="muted yours-small">
        {audit && texts.from(audit.model.topology.servers.length, audit.model)}{' '}
        <button type="button" className="term" onClick={startPasting}>
          {texts.stage.paste}
        </button>
      </p>
    </div>
  );
}
