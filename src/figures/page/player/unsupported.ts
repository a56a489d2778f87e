// The fallback for <hashslot-player> in a browser that is too old. It keeps its picture, names the browser
// versions that it needs, and dispatches `error`.
// Boundary: uses only what every browser with custom elements has.
import { startTexts } from './startTexts.ts';
import { pickTextsByLanguage } from './browserSupport.ts';

export class UnsupportedPlayer extends HTMLElement {
  readonly paused = true;
  readonly ended = false;
  readonly totals = null;
  readonly currentHeadline = '';
  currentTime = 0;
  playbackRate = 1;

  get #texts() {
    return pickTextsByLanguage(startTexts, this.lang);
  }

  connectedCallback(): void {
    if (this.shadowRoot) return;
    const { tooOld, language } = this.#texts;
    const box = createStyledElement('div', 'display: flex; flex-direction: column; height: 100%');
    const sentence = createStyledElement(
      'p',
      'margin: 0; padding: 8px 16px; font-size: 14px; text-align: center',
    );
    sentence.textContent = tooOld;
    sentence.lang = language;
    box.append(createStyledElement('slot', 'display: block; flex: auto; overflow: hidden'), sentence);
    this.attachShadow({ mode: 'open' }).append(box);
    // The event waits until the page's scripts have added their listeners.
    const report = () => setTimeout(() => this.dispatchEvent(new CustomEvent('error', { detail: tooOld })));
    if (document.readyState === 'complete') report();
    else addEventListener('load', report);
  }

  readonly play = (): Promise<never> => Promise.reject(new Error(this.#texts.tooOld));
  readonly seek = this.play;
  readonly act = this.play;
  readonly command = this.play;
  readonly link = this.play;
  readonly replay = this.play;
  readonly pause = (): void => undefined;
}

function createStyledElement(name: string, style: string): HTMLElement {
  const element = document.createElement(name);
  element.style.cssText = style; // a strict policy allows no <style>
  return element;
}
