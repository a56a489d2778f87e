// Offers a file that was generated on the page as a download.
import { codesOf } from '../../../runs/transcript/bytes.ts';

/** How long a download's URL stays valid. Safari may read it only after the user has confirmed (WebKit bug 211234). */
const BLOB_URL_LIFETIME_MS = 10 * 60_000;

/** Downloads a byte string as a file. Each character of `bytes` becomes one byte. */
export function saveFile(name: string, type: string, bytes: string): void {
  saveBlob(name, new Blob([codesOf(bytes)], { type }));
}

export function saveBlob(name: string, blob: Blob): void {
  const address = URL.createObjectURL(blob);
  const link = Object.assign(document.createElement('a'), { href: address, download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), BLOB_URL_LIFETIME_MS);
}
