// Error messages for a refused configuration, an invalid URL parameter, and a crashed engine.
import { useState } from 'react';
import { versionName } from '../../../engine/versions/index.ts';
import type { QueryProblem } from '../../../runs/urls/query.ts';
import { controls } from '../../store/index.ts';
import { copyToClipboard } from '../browser/clipboard.ts';
import { WorkerLostNotice } from './WorkerLostNotice.tsx';
import { Notice } from './Notice.tsx';
import { useRunState } from '../run/runStores.tsx';
import { useWords } from '../words.tsx';

/** The crash report of the engine, with buttons to copy it and to start again. */
function CrashReport({ report }: { readonly report: string }) {
  const { trouble } = useWords();
  const [copied, setCopied] = useState(false);
  return (
    <section className="panic" role="alert">
      <h2>{trouble.panic}</h2>
      <p>{trouble.panicHelp}</p>
      <textarea
        readOnly
        rows={8}
        aria-label={trouble.report}
        value={report}
        onFocus={(event) => event.target.select()}
      />
      <div className="actions">
        <button type="button" onClick={() => void copyToClipboard(report).then(setCopied)}>
          {copied ? trouble.copied : trouble.copy}
        </button>
        <button type="button" className="primary" onClick={controls.restartRun}>
          {trouble.startAgain}
        </button>
      </div>
    </section>
  );
}

/** Shows the run's current problem, if any: a refusal, a crash, or a worker that is lost or cannot start. */
export function ErrorBanner() {
  const { trouble } = useWords();
  const problem = useRunState((state) => state.problem);
  switch (problem?.kind) {
    case undefined:
      return null;
    case 'missing':
      return null; // MissingNotice shows it
    case 'file':
      return null; // share/ShareNotices shows it
    case 'config':
      return <Notice text={trouble.configRefused(problem.error)} onClose={controls.dismissProblem} />;
    case 'action':
      return null; // key/Answer shows it
    case 'panic':
      return <CrashReport report={problem.report} />;
    case 'lost':
      return <WorkerLostNotice {...problem} />;
    case 'engine':
      return <Notice text={`${trouble.noWorker} ${problem.text}`} onClose={controls.dismissProblem} />;
  }
}

/** Shows a dismissible notice for each URL parameter that was invalid or ignored. */
export function UrlProblemNotices({ fallen }: { readonly fallen: readonly QueryProblem[] }) {
  const { trouble } = useWords();
  const [closed, setClosed] = useState<readonly string[]>([]);
  function textOf(problem: QueryProblem): string {
    const { value, ignored, instead, nearest } = problem;
    if (ignored) return trouble.ignoredVersion(versionName(ignored));
    if (instead) return trouble.newerVersion(value, versionName(instead));
    return nearest ? trouble.nearestVersion(value, versionName(nearest)) : trouble.valueFellBack(problem);
  }
  return fallen
    .filter(({ field }) => !closed.includes(field))
    .map((problem) => (
      <Notice
        key={problem.field}
        text={textOf(problem)}
        onClose={() => setClosed([...closed, problem.field])}
      />
    ));
}
