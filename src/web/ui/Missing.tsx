// One line in the place of something that could not be loaded. Every click is the next try (store/later.ts), also the one on the
// button. If the site answers all the same, a reload helps: its files have been replaced, or this browser never asks twice for a module.
import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import { later, sayMissing } from '../store';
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
    <button type="button" onClick={() => location.reload()}>
      {labels.page.reload}
    </button>
  );
}

export function Missing({ role = 'alert' }: { readonly role?: 'alert' | 'none' }) {
  const { missing, tryAgain } = useWords().labels.page;
  return (
    <span className="missing" role={role}>
      {missing} <Reload otherwise={<button type="button">{tryAgain}</button>} />
    </span>
  );
}

/** In the place of a dialog: lets the run play on, so that the next click opens the dialog. The scene shows the line. */
export function NoDialog() {
  const { close } = useDialogs();
  useEffect(() => {
    sayMissing();
    close();
  }, [close]);
  return null;
}
