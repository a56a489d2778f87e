// The notices below the header: load errors, storage, and a new version.
import { useState } from 'react';
import { StorageNotice } from '../panels/time/KeptRunBanner.tsx';
import { useStore } from '../store/index.ts';
import { reloadWithRun } from '../store/saving/reloadState.ts';
import { useOffline } from '../store/page/offline.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import { LoadErrorNotice } from '../ui/loading/LoadError.tsx';
import { Notice } from '../ui/notices/Notice.tsx';
import { useWords } from '../ui/words.tsx';

/**
 * Shows the notices below the header. Those about storage and updates wait during a presentation or a load
 * error. The menu still offers an update after its notice is closed.
 */
export function PageNotices() {
  const { offline, page } = useWords().labels;
  const hasUpdate = useOffline((state) => state.hasUpdate);
  const isSuppressed = useStore(({ presenting, problem }) => presenting || problem?.kind === 'missing');
  const hasDialog = useDialogs().current !== null;
  const [isClosed, setClosed] = useState(false);
  return (
    <div className="page-notices" aria-live="polite">
      {!hasDialog && <LoadErrorNotice />}
      {!isSuppressed && <StorageNotice />}
      {hasUpdate && !isClosed && !isSuppressed && (
        <Notice text={offline.update} onClose={() => setClosed(true)}>
          <button type="button" onClick={reloadWithRun}>
            {page.reload}
          </button>
        </Notice>
      )}
    </div>
  );
}
