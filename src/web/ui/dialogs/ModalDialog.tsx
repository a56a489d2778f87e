// The modal dialog with a title that all dialogs use. It is a native <dialog>, closed by Escape, its button
// or a click on the backdrop.
import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import { useDialogs } from './dialogs.tsx';
import { LoadErrorNotice } from '../loading/LoadError.tsx';
import { IconButton } from '../controls/IconButton.tsx';
import { useWords } from '../words.tsx';

interface Props {
  readonly wide?: boolean;
  readonly className?: string;
  readonly title: string;
  /**
   * Called when the dialog closes, in place of the usual handler. It is for a dialog that web/ui/dialogs/dialogs.tsx does
   * not manage.
   */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

export function ModalDialog({ title, wide = false, className = '', onClose, children }: Props) {
  const { labels } = useWords();
  const { close } = useDialogs();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
  }, []);
  useEffect(() => {
    const element = dialog.current;
    // The close event comes later. React drops it if a choice in the dialog has replaced the page by then.
    return () => {
      if (!onClose && !element?.open) close();
    };
  }, [onClose, close]);
  const leave = () => dialog.current?.close(); // returns the focus
  return (
    // The dialog's content fills it, so a click that reaches the dialog itself was on its backdrop.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- Esc does the same for the keyboard
    <dialog
      ref={dialog}
      className={`${wide ? 'dialog dialog-wide' : 'dialog'} ${className}`}
      aria-labelledby="dialog-title"
      onClose={onClose ?? close}
      onClick={(event) => event.target === dialog.current && leave()}
    >
      <div className="dialog-content">
        <header className="dialog-header">
          <h2 id="dialog-title">{title}</h2>
          <IconButton icon={X} name={labels.page.close} onClick={leave} />
        </header>
        <LoadErrorNotice role="alert" />
        {children}
      </div>
    </dialog>
  );
}
