// The board's Undo, which Ctrl+Z presses too.
import { useEffect, useEffectEvent } from 'react';
import { useDesignTexts } from './useTexts.ts';

/** `onUndo` is null while there is nothing to take back. */
export function UndoButton({ onUndo }: { readonly onUndo: (() => void) | null }) {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const isUndoKey = (event.ctrlKey || event.metaKey) && !event.shiftKey && event.code === 'KeyZ';
    const textField = 'textarea, input:not([type="range"], [type="radio"], [type="checkbox"]), dialog';
    if (!isUndoKey || (event.target instanceof Element && event.target.closest(textField))) return;
    event.preventDefault();
    onUndo?.();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKey(event);
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, []);
  return (
    <button type="button" data-repeats aria-disabled={!onUndo} onClick={() => onUndo?.()}>
      {useDesignTexts().page.undo}
    </button>
  );
}
