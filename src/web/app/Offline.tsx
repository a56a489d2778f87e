// The notices below the header (load errors, storage, a new version), and the menu entries for offline use.
import { useState } from 'react';
import { SINGLE_FILE_META } from '../../runs/urls/siteFiles.ts';
import { metaContent, requestOfflineUse } from '../offline/register.ts';
import { StorageNotice } from '../panels/time/KeptRunBanner.tsx';
import { useStore } from '../store/index.ts';
import { reloadWithRun } from '../store/saving/reloadState.ts';
import { useOffline } from '../store/page/offline.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import { LoadErrorNotice } from '../ui/loading/LoadError.tsx';
import { Notice } from '../ui/notices/Notice.tsx';
import { useIsOnline } from '../ui/browser/online.ts';
import { Menu, MenuItem, MenuLink } from '../ui/menu/Menu.tsx';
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

/** The end of the ••• menu: the single-file download, a pending update, and offline use with its status. */
export function OfflineMenu() {
  const { offline, page } = useWords().labels;
  const { status, hasUpdate } = useOffline();
  const isOnline = useIsOnline();
  const singleFile = isOnline && metaContent(SINGLE_FILE_META);
  const canSave = status === 'deferred' || status === 'failed';
  if (!singleFile && !status) return null;
  return (
    <div className="offline-menu">
      {(singleFile || hasUpdate || canSave) && (
        <Menu>
          {singleFile && (
            <MenuLink href={singleFile} download="hashslot.html">
              {offline.singleFile} <small>{offline.singleFileHelp}</small>
            </MenuLink>
          )}
          {hasUpdate && (
            <MenuItem onChoose={reloadWithRun}>
              {offline.updateNow} <small>{page.reload}</small>
            </MenuItem>
          )}
          {canSave && (
            <MenuItem onChoose={requestOfflineUse}>
              {offline.saveNow} <small>{offline.saveNowHelp}</small>
            </MenuItem>
          )}
        </Menu>
      )}
      {status && <p className="offline-status">{offline.status[status]}</p>}
    </div>
  );
}
