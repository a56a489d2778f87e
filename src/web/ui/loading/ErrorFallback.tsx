// Error messages with a retry button, for a component that has thrown and for a button whose work has failed.
import { useCallback, useState } from 'react';
import type { ReactNode } from 'react';
import { ModalDialog } from '../dialogs/ModalDialog.tsx';
import { useWords } from '../words.tsx';

export interface ErrorFallbackProps {
  readonly retry: () => void;
}

export function ErrorFallback({ retry }: ErrorFallbackProps) {
  const { failed, tryAgain } = useWords().labels.page;
  return (
    <span className="missing" role="alert">
      {failed}{' '}
      <button type="button" onClick={retry}>
        {tryAgain}
      </button>
    </span>
  );
}

/** The error fallback for a dialog that has thrown. It is itself a dialog, so it can be closed as usual. */
export function ErrorFallbackDialog({ retry }: ErrorFallbackProps) {
  return (
    <ModalDialog title={useWords().labels.page.failedTitle}>
      <p>
        <ErrorFallback retry={retry} />
      </p>
    </ModalDialog>
  );
}

export interface RetryControls {
  /** Runs a button's handler, which may be async, and catches its error. */
  readonly attempt: (work: () => unknown) => void;
  /** The error message to show near the buttons, or null unless the last `attempt` has failed. */
  readonly failure: ReactNode;
}

/** Catches errors in event handlers and promises, which React's error boundaries miss, and offers a retry. */
export function useRetry(): RetryControls {
  const [failed, setFailed] = useState<{ readonly work: () => unknown } | null>(null);
  const attempt = useCallback((work: () => unknown) => {
    setFailed(null);
    new Promise((resolve) => resolve(work())).catch((error: unknown) => {
      reportError(error);
      setFailed({ work });
    });
  }, []);
  return { attempt, failure: failed && <ErrorFallback retry={() => attempt(failed.work)} /> };
}
