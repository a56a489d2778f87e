// The menu entries for offline use.
import { SINGLE_FILE_META } from '../../runs/urls/siteFiles.ts';
import { metaContent, requestOfflineUse } from '../offline/register.ts';
import { useOffline } from '../store/page/offline.ts';
import { reloadWithRun } from '../store/saving/reloadState.ts';
import { useIsOnline } from '../ui/browser/online.ts';
import { Menu, MenuItem, MenuLink } from '../ui/menu/Menu.tsx';
import { useWords } from '../ui/words.tsx';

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
