// The entry point of hashslot.js, which registers the custom elements <hashslot-player> and <hashslot-link>.
// Boundary: element.ts and linkElement.ts implement them.
import { listenToClicker } from './clicker.ts';
import { HashslotPlayer, scriptLocation } from './element.ts';
import { HashslotLink } from './linkElement.ts';
import { isBrowserSupported } from './browserSupport.ts';
import { UnsupportedPlayer } from './unsupported.ts';

export type { HashslotPlayer } from './element.ts';
export type { AppTotals, CommandReply, Happening, ReplyValue, Totals } from './types.ts';

const script = document.currentScript;
if (!customElements.get('hashslot-player')) {
  scriptLocation.script = script instanceof HTMLScriptElement ? script.src : null;
  customElements.define('hashslot-player', isBrowserSupported() ? HashslotPlayer : UnsupportedPlayer);
  if (isBrowserSupported()) customElements.define('hashslot-link', HashslotLink);
  listenToClicker();
}
