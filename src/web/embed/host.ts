// Waits for the host page, the page around the iframe, to send a MessagePort.
import { GREETING } from '../player/messages';
import { answerOn } from './port';
import type { Scenes } from './port';

export function awaitHost(scenes: Scenes): void {
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== parent || data !== GREETING || !port) return;
    answerOn(port, scenes);
  });
}
