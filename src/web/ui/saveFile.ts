// Saves a file that was made on the page.
import { codesOf } from '../../runs/transcript/bytes';

/** `bytes` is a byte string: each character becomes one byte. */
export function saveFile(name: string, type: string, bytes: string): void {
  saveBlob(name, new Blob([codesOf(bytes)], { type }));
}

export function saveBlob(name: string, blob: Blob): void {
  const address = URL.createObjectURL(blob);
  const link = Object.assign(document.createElement('a'), { href: address, download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(address)); // after the browser has started to read it
}
