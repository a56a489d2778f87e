// The error page for lessons that could not be loaded.
import { controls, useStore } from '../store';
import { LoadError } from './LoadError';
import { useWords } from './words';

/** Says that the lessons could not be loaded. If a run is open, a button leads back to it. */
export function LessonsLoadError() {
  const { labels } = useWords();
  const hasRun = useStore(({ opened }) => opened !== null);
  return (
    <div className="course-waiting">
      <LoadError piece="lessons" />
      {hasRun && (
        <button type="button" onClick={controls.showDefaultPanel}>
          {labels.page.close}
        </button>
      )}
    </div>
  );
}
