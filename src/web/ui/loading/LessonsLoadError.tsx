// The error page for lessons that could not be loaded.
import { LoadError } from './LoadError.tsx';

export function LessonsLoadError() {
  return (
    <div className="course-waiting">
      <LoadError piece="lessons" />
    </div>
  );
}
