// The script that a page loads for <hashslot-player>. Boundary: element.ts is the element.
import { definePlayer } from './element';

export type { Happening, HashslotPlayer } from './element';

const script = document.currentScript;
definePlayer(script instanceof HTMLScriptElement ? script.src : null);
