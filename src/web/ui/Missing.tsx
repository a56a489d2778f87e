// Error messages for code or texts that could not be lazy loaded. Any click retries (store/later.ts), so the
// retry button needs no handler. If the site is reachable, a reload is offered instead: the site's files have
// been replaced, or this browser never requests a failed module again.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { later, sayMissing, useStore } from '../store';
import type { Piece } from '../store';
import { reloadWithRun } from '../store/handOver';
import { useDialogs } from './dialogs';
import { useWords } from './words';

/**
 * A Reload button that appears once the site answers, and `otherwise` until then. Without a network, a reload
 * would lose the page.
 */
export function Reload({ otherwise = null }: { readonly otherwise?: ReactNode }) {
  const { labels } = useWords();
  const [isReachable, setReachable] = useState(false);
  useEffect(() => {
    let isMounted = true;
    const ask = async () => {
      const { ok } = await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' });
      if (!ok) throw new Error('the site does not answer');
    };
    void later(ask, () => isMounted).then(() => setReachable(true));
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

interface MissingProps {
  /** The name of what could not be loaded. Omit it where the message takes the very place of that thing. */
  readonly piece?: Piece;
  readonly role?: 'alert' | 'none';
}

export function Missing({ piece, role = 'alert' }: MissingProps) {
  const { page, pieces } = useWords().labels;
  return (
    <span className="missing" role={role}>
      {piece ? page.missingPiece(pieces[piece]) : page.missing}{' '}
      <Reload otherwise={<button type="button">{page.tryAgain}</button>} />
    </span>
  );
}

/** Shows the store's load error as a notice, for things that have no place of their own on the page. */
export function MissingNotice({ role = 'none' }: Pick<MissingProps, 'role'>) {
  const problem = useStore((state) => state.problem);
  if (problem?.kind !== 'missing') return null;
  return (
    <p className="notice missing-notice">
      <Missing piece={problem.piece ?? 'part'} role={role} />
    </p>
  );
}

/**
 * Stands in for a dialog that could not be loaded. It reports the error and closes the dialog, so that the
 * run plays on and the next click can open it again.
 */
export function NoDialog({ piece }: { readonly piece: Piece }) {
  const { close } = useDialogs();
  useEffect(() => {
    sayMissing(piece);
    close();
  }, [close, piece]);
  return null;
}
