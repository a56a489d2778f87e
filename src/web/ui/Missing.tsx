// One line in the place of something that could not be loaded. Every click is the next try (store/later.ts), also the one on the
// button. If the site answers all the same, a reload helps: its files have been replaced, or this browser never asks twice for a module.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { later, sayMissing, useStore } from '../store';
import type { Piece } from '../store';
import { reloadWithRun } from '../store/handOver';
import { useDialogs } from './dialogs';
import { useWords } from './words';

/** Shown as soon as the site answers: without a network, a reload would lose the page. */
export function Reload({ otherwise = null }: { readonly otherwise?: ReactNode }) {
  const { labels } = useWords();
  const [answers, setAnswers] = useState(false);
  useEffect(() => {
    let wanted = true;
    const ask = async () => {
      const { ok } = await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' });
      if (!ok) throw new Error('the site does not answer');
    };
    void later(ask, () => wanted).then(() => setAnswers(true));
    return () => {
      wanted = false;
    };
  }, []);
  if (!answers) return otherwise;
  return (
    <button type="button" onClick={reloadWithRun}>
      {labels.page.reload}
    </button>
  );
}

interface MissingProps {
  /** Not needed where the line stands in the very place of what is missing. */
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

/** Tells of a piece that has no place of its own. */
export function MissingNotice({ role = 'none' }: Pick<MissingProps, 'role'>) {
  const problem = useStore((state) => state.problem);
  if (problem?.kind !== 'missing') return null;
  return (
    <p className="notice missing-notice">
      <Missing piece={problem.piece ?? 'part'} role={role} />
    </p>
  );
}

/** In the place of a dialog: lets the run play on, so that the next click opens the dialog. A notice tells of it. */
export function NoDialog({ piece }: { readonly piece: Piece }) {
  const { close } = useDialogs();
  useEffect(() => {
    sayMissing(piece);
    close();
  }, [close, piece]);
  return null;
}
