// The entry point of hashslot.js, which registers the custom elements <hashslot-player> and <hashslot-link>.
// Boundary: element.ts and linkElement.ts implement them.
import { listenToClicker } from './clicker';
import { HashslotPlayer, scriptLocation } from './element';
import { HashslotLink } from './linkElement';
import { isBrowserSupported } from './browserSupport';
import { UnsupportedPlayer } from './unsupported';

export type { HashslotPlayer } from './element';
export type { AppTotals, CommandReply, Happening, ReplyValue, Totals } from './types';

const script = document.currentScript;
if (!customElements.get('hashslot-player')) {
  scriptLocation.script = script instanceof HTMLScriptElement ? script.src : null;
  customElements.define('hashslot-player', isBrowserSupported() ? HashslotPlayer : UnsupportedPlayer);
  if (isBrowserSupported()) customElements.define('hashslot-link', HashslotLink);
  listenToClicker();
}
