// Copies a text, if the browser allows it. It may refuse in a sandboxed frame, for an insecure origin, or because the
// person does.

export async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** For a text that is still being made. Safari allows writing only during the click, so it gets the promise. Null copies nothing. */
export async function copyWhenMade(making: Promise<string | null>): Promise<boolean> {
  const blob = making.then((text) => {
    if (text === null) throw new Error('there is nothing to copy');
    return new Blob([text], { type: 'text/plain' });
  });
  blob.catch(() => undefined); // a browser that refuses never asks for it
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch {
    const text = await making;
    return text !== null && copy(text);
  }
}
