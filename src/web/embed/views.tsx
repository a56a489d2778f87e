// The values of `view`: what a figure shows of its run.
import type { ReactNode } from 'react';
import type { View } from '../../runs/share/query';
import { Sequence } from '../panels/sequence';
import { part } from '../ui/part';

const Terminal = part(() => import('../panels/terminal/TerminalTool').then((parts) => parts.TerminalTool));

/** What takes the place of the ring, below the sentence. Null: the stage stays. */
export const inPlaceOfRing: Readonly<Record<View, ReactNode>> = {
  ring: null,
  shards: null,
  flow: null,
  sequence: <Sequence looks={false} />,
  terminal: <Terminal showsClients />,
  key: null,
};
