// What one takes along: the cluster as a compose.yaml with real servers, as a transcript, and a report about it.
import type { YoursTexts } from '../../../i18n';
import { useYours } from '../../store/yours';
import { useWords } from '../../ui/words';
import { saveCompose, saveReport, saveTranscript } from './taking';

export function TakeHome({ texts }: { readonly texts: YoursTexts }) {
  const words = useWords();
  const likeness = useYours((state) => state.likeness);
  if (!likeness) return null;
  const { home } = texts;
  return (
    <ul className="yours-home">
      <li>
        <p>{home.report}</p>
        <div className="yours-buttons">
          <button type="button" className="primary" onClick={() => saveReport('html', words)}>
            {home.html}
          </button>
          <button type="button" onClick={() => saveReport('markdown', words)}>
            {home.markdown}
          </button>
        </div>
      </li>
      <li>
        <p>{home.compose}</p>
        <div className="yours-buttons">
          <button type="button" onClick={() => saveCompose(likeness.config)}>
            compose.yaml
          </button>
        </div>
      </li>
      <li>
        <p>{home.transcript}</p>
        <div className="yours-buttons">
          <button type="button" onClick={() => saveTranscript(likeness)}>
            {home.save}
          </button>
        </div>
      </li>
    </ul>
  );
}
