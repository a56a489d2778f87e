// What is said when Hashslot cannot start.
import type { StartTexts } from '../start';

export const start: StartTexts = {
  tooOld: ({ safari, firefox, chrome }) =>
    `This browser is too old for Hashslot, which needs at least Safari ${safari}, Firefox ${firefox} or Chrome ${chrome}.`,
  failed: 'Hashslot could not start. Check the connection and reload the page.',
  blocked: {
    index: 'This page could not start. From a disk or in a sandboxed frame, open the self-contained page:',
    embed:
      'This figure could not start. A sandboxed frame needs allow-same-origin. Without it, or from a disk, use the self-contained page:',
  },
};
