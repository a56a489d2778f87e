// The script that a page loads for <hashslot-player>. Boundary: element.ts is the element.
import { definePlayer } from './element';

export type { HashslotPlayer } from './element';
export type { CommandReply, Happening, ReplyValue } from './types';

const script = document.currentScript;
definePlayer(script instanceof HTMLScriptElement ? script.src : null);
