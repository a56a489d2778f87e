// Writes to the clipboard, and returns whether that worked. The browser may refuse in a sandboxed
// iframe, on an insecure origin, or because the user has denied it.

export async function copyToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Copies a text that is still being computed, and returns whether that worked. Call it during the click,
 * since Safari allows writing only then. A null text copies nothing.
 */
export async function copyWhenReady(pendingText: Promise<string | null>): Promise<boolean> {
  const blob = pendingText.then((text) => {
    if (text === null) throw new Error('there is nothing to copy');
    return new Blob([text], { type: 'text/plain' });
  });
  blob.catch(() => undefined); // a browser that refuses never asks for it
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch {
    const text = await pendingText;
    return text !== null && copyToClipboard(text);
  }
}

/**
 * Copies a PNG to the clipboard, and returns false if the browser refuses. It takes a promise because Safari
 * allows the call only during the click.
 */
export async function copyPng(png: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
    return true;
  } catch {
    return false;
  }
}
