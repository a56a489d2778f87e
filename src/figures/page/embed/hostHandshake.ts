// Waits for the host page, the page around the iframe, to send a MessagePort.
import { GREETING } from '../player/messages.ts';
import { serveHostPage } from './hostPort.ts';
import type { FigureLoader } from './hostPort.ts';

export function listenForHostPort(scenes: FigureLoader): void {
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== parent || data !== GREETING || !port) return;
    serveHostPage(port, scenes);
  });
}
