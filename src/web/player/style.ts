// The styles of the element, and of the picture inside it. They are constructed sheets, since a strict policy allows no <style>.
import { probeStyle } from './scheme';

const own = `
:host { display: block; position: relative; height: 560px; overflow: hidden }
:host([view='sequence']) { height: 680px }
:host([hidden]) { display: none }
iframe, button { position: absolute; inset: 0; border: 0 }
iframe { width: 100%; height: 100% }
slot.picture:not(.live) ~ iframe, p:not(:empty) ~ iframe { opacity: 0 }
slot.live { visibility: hidden }
button { margin: auto; width: 64px; height: 64px; border-radius: 50%; background: #1d2430; color: #fff; font-size: 24px; cursor: pointer }
p { position: absolute; z-index: 1; inset: auto 0 0; margin: 0 }
p:not(:empty) { padding: 12px 16px; border: 1px solid; background: Canvas; color: CanvasText; font: 14px/1.4 system-ui, sans-serif; overflow-wrap: anywhere }
slot:not(.picture) ~ p { inset: 0 0 auto }
@media print {
  :host { height: auto !important; overflow: visible; break-inside: avoid }
  iframe { position: static; height: 560px }
  slot { visibility: visible !important; color-scheme: light !important }
  slot.picture ~ * { display: none }
}
${probeStyle}`;

/** Markdown wraps a picture in a paragraph, where ::slotted() does not reach. Any rule of the page wins over these. */
const picture = `
:where(hashslot-player img, hashslot-player > svg) { display: block; width: 100%; height: 100%; max-height: 100%; object-fit: contain }
:where(div.hashslot) { margin-block: 16px }
:where(hashslot-player) :where(picture, p:only-of-type, a:only-child) { display: contents }`;

const sheets = new Map<string, CSSStyleSheet>();

function adopt(root: Node, text: string): void {
  if (root !== document && !(root instanceof ShadowRoot)) return;
  const scope = root as Document | ShadowRoot;
  const sheet = sheets.get(text) ?? new CSSStyleSheet();
  if (!sheets.has(text)) sheet.replaceSync(text);
  sheets.set(text, sheet);
  if (!scope.adoptedStyleSheets.includes(sheet))
    scope.adoptedStyleSheets = [...scope.adoptedStyleSheets, sheet];
}

export const styleElement = (root: ShadowRoot): void => adopt(root, own);

/** Fits the picture into the element. */
export const stylePicture = (element: Element): void => adopt(element.getRootNode(), picture);
