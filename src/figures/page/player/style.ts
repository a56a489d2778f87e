// The CSS of both custom elements and of the picture inside a player. It uses constructed style sheets, since
// a strict Content Security Policy allows no <style>.
import { probeStyle } from './colourScheme.ts';

const playerCss = `
:host { display: block; position: relative; height: 560px; overflow: hidden }
:host([view='sequence']) { height: 680px }
:host([bare]) { height: auto }
:host([bare]) slot { display: block }
:host([bare]) slot:not(.live) ~ iframe { opacity: 0 }
:host([hidden]) { display: none }
iframe { position: absolute; inset: 0; width: 100%; height: 100%; border: 0 }
slot.limited, slot.limited ~ iframe { display: block; margin-inline: auto }
slot.limited.picture { height: 100% }
slot.picture:not(.live) ~ iframe, p:not(:empty) ~ iframe { opacity: 0 }
slot.moving { display: block; padding-bottom: 44px }
:host(:not([bare])) slot.moving { box-sizing: border-box; height: 100% }
slot.live { visibility: hidden }
button { position: absolute; z-index: 1; inset: auto 4px 4px auto; height: 36px; padding: 0; border: 1px solid #fff5; border-radius: 18px; background: #1d2430; color: #fff; font: 600 14px/1 -apple-system, BlinkMacSystemFont, Segoe UI, Roboto, Noto Sans, system-ui, sans-serif; cursor: pointer }
[part] { display: flex; flex-wrap: wrap; justify-content: center; overflow: hidden }
[part] > * { display: grid; place-items: center; height: 100%; white-space: nowrap }
[part] > :first-child { width: 32px }
[part] > :last-child { padding-right: 14px }
slot:not(.picture) ~ [part] { inset: 0; width: max-content; margin: auto }
.motion { inset: auto auto 4px 4px; width: 36px }
@media (prefers-reduced-motion: reduce) { .motion { display: none } }
p { position: absolute; z-index: 1; inset: auto 0 0; margin: 0 }
p:not(:empty) { padding: 12px 16px; border: 1px solid; background: Canvas; color: CanvasText; font: 14px/1.4 -apple-system, BlinkMacSystemFont, Segoe UI, Roboto, Noto Sans, system-ui, sans-serif; overflow-wrap: anywhere }
slot:not(.picture) ~ p { inset: 0 0 auto }
@media print {
  :host { height: auto !important; overflow: visible; break-inside: avoid }
  iframe { position: static; height: 560px }
  :host([bare]) iframe { position: absolute; height: 100% }
  slot { visibility: visible !important; color-scheme: light !important }
  slot.picture ~ * { display: none }
}
${probeStyle}`;

/**
 * CSS that sets `--hashslot-header` to the height of the fixed header in the default themes of Docusaurus 3
 * and VitePress 1.6. VitePress fixes its header from 960 px on, and has a second bar of 48 px below 1280 px.
 */
const headerHeightCss = `
.navbar--fixed-top:not([class*='navbarHidden']) ~ * { --hashslot-header: var(--ifm-navbar-height) }
.VPContent { --hashslot-header: calc(var(--vp-layout-top-height, 0px) + var(--hashslot-nav, 0px) + var(--hashslot-local-nav, 0px)) }
@media (min-width: 960px) { .VPNav ~ .VPContent { --hashslot-nav: var(--vp-nav-height) } }
@media not all and (min-width: 960px) { .VPLocalNav ~ .VPContent { --hashslot-local-nav: 48px } }
@media not all and (min-width: 1280px) { .VPLocalNav:not(.empty) ~ .VPContent { --hashslot-local-nav: 48px } }`;

/**
 * CSS for the host document: the picture, steps and pinned figures. Markdown wraps a picture in a paragraph,
 * where ::slotted() does not reach. Any rule of the page overrides those in `:where()`.
 */
const hostDocumentCss = `
:where(hashslot-player img, hashslot-player > svg) { display: block; width: 100%; height: 100%; max-height: 100%; object-fit: contain }
:where(div.hashslot) { margin-block: 16px }
:where(hashslot-player) :where(picture, p:only-of-type, a:only-child) { display: contents }
:where(hashslot-player source) { display: none }
@media screen {
  .hashslot-steps { display: flow-root }
  .hashslot-steps.hashslot-steps > * + * { margin-block: 24px 22vh; padding-left: 16px; border-left: 3px solid color-mix(in srgb, currentcolor 12%, transparent); transition: border-color 0.3s }
  .hashslot-steps.hashslot-steps > [aria-current] { border-left-color: currentcolor }
}
@media screen and (min-height: 480px) {
  .hashslot-pinned, .hashslot-steps > :first-child { position: sticky; top: var(--hashslot-top, var(--hashslot-header, 0)); z-index: 1; background: var(--hashslot-paper); box-shadow: 0 10px 8px var(--hashslot-paper) }
}
${headerHeightCss}`;

const linkCss = `
:host { --accent: color-mix(in srgb, currentcolor 25%, #2f6fe8) }
:host([go]), :host([act]), :host([step]) { color: var(--accent) }
:host([point]), :host([total]), :host([set]) { font-weight: 700; font-variant-numeric: tabular-nums }
:host([aria-busy]) { opacity: 0.15; transition: opacity 0.2s 0.3s }
:host([set]) { white-space: nowrap }
[role] { cursor: pointer; text-decoration: underline; text-underline-offset: 0.18em; text-decoration-thickness: 0.07em }
:host([point]) [role] { cursor: default; text-decoration-style: dotted }
input { width: 7em; height: 1.5em; margin: 0 0.4em 0 0.15em; vertical-align: middle; accent-color: var(--accent); font: inherit; cursor: ew-resize }
b { font-weight: inherit }
input + b { display: inline-block }
small { color: #d23a45 }
@media screen { b:not(:empty) ~ slot { display: none } }
@media print { :host { color: inherit !important } input, b, input + b, small { display: none } [role] { text-decoration: none } }`;

const sheets = new Map<string, CSSStyleSheet>();

function adoptStyleSheet(root: Node, text: string): void {
  if (root !== document && !(root instanceof ShadowRoot)) return;
  const scope = root as Document | ShadowRoot;
  const sheet = sheets.get(text) ?? new CSSStyleSheet();
  if (!sheets.has(text)) sheet.replaceSync(text);
  sheets.set(text, sheet);
  if (!scope.adoptedStyleSheets.includes(sheet))
    scope.adoptedStyleSheets = [...scope.adoptedStyleSheets, sheet];
}

export const stylePlayer = (root: ShadowRoot): void => adoptStyleSheet(root, playerCss);

export const styleLink = (root: ShadowRoot): void => adoptStyleSheet(root, linkCss);

/** Adds the CSS that fits the picture into the element to the element's document or shadow root. */
export const stylePicture = (element: Element): void =>
  adoptStyleSheet(element.getRootNode(), hostDocumentCss);
