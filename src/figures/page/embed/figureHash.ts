// Loads the code that reads the hash of a figure's URL. A figure of a built-in scenario has no hash, and does not
// need that code.
// Boundary: firstScreen/boot.ts requests the same scripts early, so that a transcript does not wait for them.
import { isTranscriptLink } from '../../../runs/share/codec.ts';
import type { LinkDecoder } from '../../../web/app/startup.ts';
import { TRANSCRIPT_HASH_PREFIX } from '../player/messages.ts';
import { lazyImport, reportLoadFailure } from '../../../web/store/index.ts';
import { pageAddress } from '../../../web/store/browserHistory.ts';

export const hasTranscript = (): boolean =>
  pageAddress().hash.startsWith(`#${TRANSCRIPT_HASH_PREFIX}`) ||
  isTranscriptLink(pageAddress().hash.slice(1));

export const loadFigureFromHash: LinkDecoder = async (hash, query) => {
  const { openFigureHash } = await lazyImport(
    () => import('./openTranscript.ts'),
    () => reportLoadFailure(),
  );
  return openFigureHash(hash, query);
};
