// The frame of the element, and the port to it. Boundary: element.ts decides when there is one, and hears its messages.
import type { Scene } from './address';
import type { Channel } from './channel';
import { GREETING, readToPage } from './messages';
import type { ToPage } from './messages';

/** Counted from when the frame has loaded, and its script with it, so a slow line does not matter. */
const ANSWER_WITHIN_MS = 5000;

interface Hearing {
  onMessage(message: ToPage): void;
  onSilence(): void;
}

export function createFrame(page: URL, scene: Scene, channel: Channel, hearing: Hearing): HTMLIFrameElement {
  const frame = document.createElement('iframe');
  frame.allow = 'fullscreen';
  frame.src = `${page.href}${scene.query}${scene.run && `#${scene.run}`}`;
  // Each document in the frame gets one port. There is a second document when a reader reloads the frame.
  frame.onload = () => {
    const { port1, port2 } = new MessageChannel();
    const timer = setTimeout(() => channel.isOn(port1) && hearing.onSilence(), ANSWER_WITHIN_MS);
    port1.onmessage = ({ data }) => {
      clearTimeout(timer);
      const message = readToPage(data);
      if (message) hearing.onMessage(message);
    };
    frame.contentWindow?.postMessage(GREETING, page.origin, [port2]);
    channel.connect(port1);
  };
  return frame;
}
