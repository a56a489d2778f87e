// The entry point of hashslot.js, which registers the custom elements <hashslot-player> and <hashslot-link>.
// Boundary: element.ts and link.ts implement them.
import { listenToClicker } from './clicker';
import { HashslotPlayer, home } from './element';
import { HashslotLink } from './link';
import { isSupported } from './support';
import { UnsupportedPlayer } from './unsupported';

export type { HashslotPlayer } from './element';
export type { CommandReply, Happening, ReplyValue, Totals } from './types';

const script = document.currentScript;
if (!customElements.get('hashslot-player')) {
  home.script = script instanceof HTMLScriptElement ? script.src : null;
  customElements.define('hashslot-player', isSupported() ? HashslotPlayer : UnsupportedPlayer);
  if (isSupported()) customElements.define('hashslot-link', HashslotLink);
  listenToClicker();
}
