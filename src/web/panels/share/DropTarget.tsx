// Runs that arrive while the page is open: a file that is dropped on it, or pasted text.
// Boundary: notices that there is a file; src/runs/share reads it.
import { useEffect, useState } from 'react';
import { DropPlace } from './DropPlace';
import { openFile, openPasted } from './opening';

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes('Files') ?? false;

/** What is pasted into no field; else nothing. */
function pasted({ target, clipboardData }: ClipboardEvent): string {
  const isField = target instanceof Element && target.closest('input, textarea, [contenteditable]') !== null;
  return isField ? '' : (clipboardData?.getData('text') ?? '');
}

/** Without this the browser would leave the page for the file. */
export function DropTarget() {
  const [held, setHeld] = useState(false);
  useEffect(() => {
    const over = new AbortController();
    const on = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', hear: (event: DragEvent) => void) =>
      addEventListener(type, (event) => hasFiles(event) && hear(event), { signal: over.signal });
    on('dragenter', () => setHeld(true));
    on('dragover', (event) => event.preventDefault());
    on('dragleave', (event) => event.relatedTarget === null && setHeld(false));
    on('drop', (event) => {
      event.preventDefault();
      setHeld(false);
      const [file, ...others] = event.dataTransfer?.files ?? [];
      if (file) void openFile(file, others);
    });
    const paste = (event: ClipboardEvent) => {
      const text = pasted(event);
      if (text !== '') void openPasted(text);
    };
    addEventListener('paste', paste, { signal: over.signal });
    return () => over.abort();
  }, []);
  return held && <DropPlace />;
}
