// Creates the element's iframe and the MessageChannel to it.
// Boundary: element.ts decides when there is an iframe, and handles its messages.
import type { FigureSource } from './embedUrl.ts';
import type { IframeChannel } from './channel.ts';
import { GREETING, parseMessageToHost } from './messages.ts';
import type { MessageToHost } from './messages.ts';

/**
 * How long the iframe may take to answer the element's first message, `GREETING`. This counts from its `load`
 * event, after its script has arrived, so a slow network does not matter.
 */
const GREETING_TIMEOUT_MS = 5000;

interface IframeListener {
  onMessage(message: MessageToHost): void;
  onTimeout(): void;
}

/**
 * Creates an iframe that shows `source` in the page at `embedUrl`, and connects `channel` to it once it has
 * answered.
 */
export function createIframe(
  embedUrl: URL,
  source: FigureSource,
  channel: IframeChannel,
  listener: IframeListener,
): HTMLIFrameElement {
  const iframe = document.createElement('iframe');
  iframe.allow = 'fullscreen';
  iframe.src = `${embedUrl.href}${source.query}${source.run && `#${source.run}`}`;
  let latestPort: MessagePort | null = null;
  // Each document in the iframe gets its own port. There is a second document when a reader reloads the
  // iframe.
  iframe.onload = () => {
    const { port1, port2 } = new MessageChannel();
    latestPort = port1;
    const isCurrent = (): boolean => latestPort === port1 && iframe.isConnected;
    const timer = setTimeout(() => isCurrent() && listener.onTimeout(), GREETING_TIMEOUT_MS);
    port1.onmessage = ({ data }) => {
      clearTimeout(timer);
      // Requests wait for this answer, so those that the timeout has rejected never reach the iframe.
      if (!isCurrent()) return;
      if (!channel.uses(port1)) channel.connect(port1);
      const message = parseMessageToHost(data);
      if (message) listener.onMessage(message);
    };
    iframe.contentWindow?.postMessage(GREETING, embedUrl.origin, [port2]);
    channel.connect(null);
  };
  return iframe;
}
