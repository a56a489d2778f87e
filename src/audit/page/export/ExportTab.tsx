// The audit's export tab: saves a report, a compose.yaml with real servers, or a transcript of the cluster.
import { useYourCluster } from '../state.ts';
import { useRetry } from '../../../web/ui/loading/ErrorFallback.tsx';
import { useAuditWords } from '../words.ts';
import { saveCompose, saveReport, saveTranscript } from './auditExports.ts';
import { Checkbox } from '../../../web/ui/controls/inputs.tsx';

export function ExportTab() {
  const words = useAuditWords();
  const hasNames = useYourCluster((state) => state.hasNames);
  const { attempt, failure } = useRetry();
  const { home } = words.yours;
  return (
    <ul className="yours-home">
      <li>
        <Checkbox
          label={words.share.names}
          checked={hasNames}
          onChange={(checked) => useYourCluster.setState({ hasNames: checked })}
        />
        {!hasNames && <p className="muted yours-small">{home.hidden}</p>}
        {failure}
      </li>
      <li>
        <p>{home.report}</p>
        <div className="control-row">
          <button type="button" onClick={() => attempt(() => saveReport('html', words))}>
            {home.html}
          </button>
          <button type="button" onClick={() => attempt(() => saveReport('markdown', words))}>
            {home.markdown}
          </button>
        </div>
      </li>
      <li>
        <p>{home.compose}</p>
        <div className="control-row">
          <button type="button" onClick={() => attempt(() => saveCompose(words))}>
            compose.yaml
          </button>
        </div>
      </li>
      <li>
        <p>{home.transcript}</p>
        <div className="control-row">
          <button type="button" onClick={() => attempt(saveTranscript)}>
            {home.save}
          </button>
        </div>
      </li>
    </ul>
  );
}
