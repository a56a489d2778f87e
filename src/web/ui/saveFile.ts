// Offers a file that was generated on the page as a download.
import { codesOf } from '../../runs/transcript/bytes';

/** Downloads a byte string as a file. Each character of `bytes` becomes one byte. */
export function saveFile(name: string, type: string, bytes: string): void {
  saveBlob(name, new Blob([codesOf(bytes)], { type }));
}

export function saveBlob(name: string, blob: Blob): void {
  const address = URL.createObjectURL(blob);
  const link = Object.assign(document.createElement('a'), { href: address, download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(address)); // after the browser has started to read it
}
