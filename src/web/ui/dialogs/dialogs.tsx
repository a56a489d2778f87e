// The React context that holds which dialog is open. The run is paused while one is.
import { createContext, useContext, useMemo, useState } from 'react';
import type { ReactNode } from 'react';
import { usePause } from './usePause.ts';

export type DialogName = 'legend' | 'keys' | 'about' | 'worlds' | 'share' | 'class' | 'handIn';

interface Dialogs {
  readonly current: DialogName | null;
  open(dialog: DialogName): void;
  close(): void;
}

const DialogContext = createContext<Dialogs>({
  current: null,
  open: () => undefined,
  close: () => undefined,
});
export const useDialogs = (): Dialogs => useContext(DialogContext);

/** Returns the dialog to open at startup: the teachers' dialog if the URL has `?class`, or else none. */
const initialDialog = (): DialogName | null =>
  new URLSearchParams(location.search).has('class') ? 'class' : null;

export function DialogProvider({ children }: { readonly children: ReactNode }) {
  const [current, setCurrent] = useState<DialogName | null>(initialDialog);
  const dialogs = useMemo(() => {
    const close = () => setCurrent((latest) => (latest === current ? null : latest)); // keeps its successor
    return { current, open: setCurrent, close };
  }, [current]);
  usePause(current !== null);
  return <DialogContext value={dialogs}>{children}</DialogContext>;
}
