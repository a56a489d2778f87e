// The values of `view`: what a figure shows of its run.
import type { ReactNode } from 'react';
import type { View } from '../../runs/share/query';
import { Sequence } from '../panels/sequence';
import { part } from '../ui/part';
import { useWords } from '../ui/words';

const Terminal = part(() => import('../panels/terminal/TerminalTool').then((parts) => parts.TerminalTool));
const Finder = part(() => import('../panels/slots/KeyFinder').then((parts) => parts.KeyFinder));

/** What takes the place of the ring, below the sentence. Null: the stage stays. */
export const inPlaceOfRing: Readonly<Record<View, ReactNode>> = {
  ring: null,
  flow: null,
  sequence: <Sequence looks={false} />,
  terminal: <Terminal showsClients />,
  key: null,
};

const ignore = (): void => undefined;

/** Type a key, and see its slot and its server. The ring marks the slot. */
export function KeyRow() {
  return (
    <div className="key-row">
      <Finder texts={useWords().slots} onFound={ignore} />
    </div>
  );
}
