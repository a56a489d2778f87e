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
