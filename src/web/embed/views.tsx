// The values of `view`: what a figure shows of its run.
import type { ReactNode } from 'react';
import type { Query, View } from '../../runs/share/query';
import { Sequence } from '../panels/sequence';
import { part } from '../ui/part';

const Terminal = part(() => import('../panels/terminal/TerminalTool').then((parts) => parts.TerminalTool));

/** What takes the place of the ring, below the sentence. Null: the stage stays. */
export function inPlaceOfRing(view: View, { from, only }: Query): ReactNode {
  if (view === 'sequence') return <Sequence looks={false} from={from} only={only} />;
  return view === 'terminal' ? <Terminal showsClients /> : null;
}
