// Error messages for code or texts that could not be lazy loaded. Any click retries (store/page/lazyImport.ts), so the
// retry button needs no handler. If the site is reachable, a reload is offered instead: the site's files have
// been replaced, or this browser never requests a failed module again.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { lazyImport, reportLoadFailure, useStore } from '../../store/index.ts';
import type { LazyModuleName } from '../../store/index.ts';
import { chosenLanguage, setChosenLanguage, useLanguageStore } from '../../store/page/language.ts';
import { checkSite } from '../../store/page/lazyImport.ts';
import { useOffline } from '../../store/page/offline.ts';
import { reloadWithRun } from '../../store/saving/reloadState.ts';
import { useDialogs } from '../dialogs/dialogs.tsx';
import { Notice } from '../notices/Notice.tsx';
import { useWords } from '../words.tsx';

/**
 * A Reload button that appears once the site answers, and `otherwise` until then. Without a network, a reload
 * would lose the page.
 */
export function ReloadButton({ otherwise = null }: { readonly otherwise?: ReactNode }) {
  const { labels } = useWords();
  const [isReachable, setReachable] = useState(false);
  useEffect(() => {
    let isMounted = true;
    void lazyImport(checkSite, () => isMounted).then(() => setReachable(true));
    return () => {
      isMounted = false;
    };
  }, []);
  if (!isReachable) return otherwise;
  return (
    <button type="button" onClick={reloadWithRun}>
      {labels.page.reload}
    </button>
  );
}

interface LoadErrorProps {
  /** The name of what could not be loaded. Omit it if the message appears in place of the missing content. */
  readonly piece?: LazyModuleName;
  readonly role?: 'alert' | 'none';
}

export function LoadError({ piece, role = 'alert' }: LoadErrorProps) {
  const { offline, page, pieces } = useWords().labels;
  const isUnsavedLanguage = useOffline(({ status }) => status !== null && piece === 'language');
  return (
    <span className="missing" role={role}>
      {piece ? page.missingPiece(pieces[piece]) : page.missing}{' '}
      <ReloadButton
        otherwise={
          <>
            {isUnsavedLanguage && `${offline.languageNotSaved} `}
            <button type="button">{page.tryAgain}</button>
          </>
        }
      />
    </span>
  );
}

/** Says that the chosen language could not be loaded. Closing the notice keeps the language that is shown. */
function LanguageErrorNotice({ role = 'none' }: Pick<LoadErrorProps, 'role'>) {
  const { catalogues, failed } = useLanguageStore();
  const shown = catalogues.master.language;
  const chosen = useStore(chosenLanguage);
  if (failed !== chosen || chosen === shown) return null;
  return (
    <Notice text="" onClose={() => setChosenLanguage(shown)}>
      <LoadError piece="language" role={role} />
    </Notice>
  );
}

/**
 * Shows the store's load error as a notice, for modules that have no area on the page in which to show an
 * error. Without one, it shows the language's.
 */
export function LoadErrorNotice({ role = 'none' }: Pick<LoadErrorProps, 'role'>) {
  const problem = useStore((state) => state.problem);
  if (problem?.kind !== 'missing') return <LanguageErrorNotice role={role} />;
  return (
    <p className="notice missing-notice">
      <LoadError piece={problem.piece ?? 'part'} role={role} />
    </p>
  );
}

/**
 * Stands in for a dialog that could not be loaded. It reports the error and closes the dialog, so that the
 * run plays on and the next click can open it again.
 */
export function DialogLoadError({ piece }: { readonly piece: LazyModuleName }) {
  const { close } = useDialogs();
  useEffect(() => {
    reportLoadFailure(piece);
    close();
  }, [close, piece]);
  return null;
}
