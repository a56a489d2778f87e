// The script that a page loads for <hashslot-player>. Boundary: element.ts is the element.
import { definePlayer } from './element.js';

export type { Happening, HashslotPlayer } from './element.js';

const script = document.currentScript;
definePlayer(script instanceof HTMLScriptElement ? script.src : null);
