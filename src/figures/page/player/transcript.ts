// Finds the transcript of a <hashslot-player>: in an attribute, in a <script> inside it, or in a file.
// Boundary: only passes the bytes on. The iframe decodes and parses them.
import type { StartTexts } from '../../../i18n/texts/pages/start.ts';
import { TRANSCRIPT_HASH_PREFIX } from './messages.ts';

const MAX_TRANSCRIPT_KB = 256;

/**
 * A transcript encoded for the hash of the iframe's URL, or why it failed to load. `packed` is null if the
 * element has no transcript.
 */
export type TranscriptResult = { readonly packed: string | null } | { readonly failure: string };

type Texts = Pick<StartTexts, 'noFile' | 'tooLong'>;

/** Removes the line break after the opening tag, and the indentation that comes from the surrounding HTML. */
export function dedent(text: string): string {
  const [first = '', ...rest] = text.replace(/^\ufeff/, '').split(/\r\n?|\n/);
  const indents = rest.filter((line) => line.trim() !== '').map((line) => line.search(/\S/));
  const minIndent = indents.reduce((a, b) => Math.min(a, b), Infinity);
  const lines = rest.map((line) => line.slice(minIndent));
  return (first.trim() === '' ? lines : [first.trimStart(), ...lines]).join('\n');
}

function encodeTranscript(bytes: Uint8Array, texts: Texts): TranscriptResult {
  if (bytes.length > MAX_TRANSCRIPT_KB * 1024) return { failure: texts.tooLong(MAX_TRANSCRIPT_KB) };
  return {
    packed: TRANSCRIPT_HASH_PREFIX + btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')),
  };
}

async function download(file: string, texts: Texts): Promise<TranscriptResult> {
  try {
    const response = await fetch(file);
    if (!response.ok) return { failure: texts.noFile.status(file, response.status) };
    const bytes = new Uint8Array(await response.arrayBuffer());
    // Many hosts answer with their start page when a file is missing.
    const isPage = /^\s*<(?:!doctype|html)/i.test(new TextDecoder().decode(bytes.subarray(0, 200)));
    return isPage ? { failure: texts.noFile.page(file) } : encodeTranscript(bytes, texts);
  } catch {
    return { failure: texts.noFile.unreachable(file) };
  }
}

/** Whether the browser has read the element's end tag. A script that is async may run before that. */
function isParsed(element: Element): boolean {
  let node: Node | null = element;
  while (node && !node.nextSibling) node = node.parentNode;
  return node !== null || document.readyState !== 'loading';
}

/**
 * Returns a function that reads an element's transcript, or returns null while that is still loading.
 * `onChange` is called whenever the result may have changed.
 */
export function watchTranscript(
  element: Element,
  onChange: () => void,
): (texts: Texts) => TranscriptResult | null {
  let last: { readonly file: string; source: TranscriptResult | null } | null = null;
  new MutationObserver(onChange).observe(element, { childList: true, characterData: true, subtree: true });
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', onChange);

  function fromFile(file: string, texts: Texts): TranscriptResult | null {
    if (last?.file === file) return last.source;
    const request: typeof last = (last = { file, source: null });
    void download(file, texts).then((source) => {
      request.source = source;
      return onChange();
    });
    return null;
  }

  return (texts) => {
    const script = element.querySelector(':scope > script[type="text/plain" i]');
    const attribute = element.getAttribute('transcript');
    const file = element.getAttribute('file');
    if (attribute === null && file !== null) return fromFile(file, texts);
    if (attribute === null && !isParsed(element)) return null;
    const text = attribute ?? script?.textContent ?? null;
    return text === null ? { packed: null } : encodeTranscript(new TextEncoder().encode(dedent(text)), texts);
  };
}
