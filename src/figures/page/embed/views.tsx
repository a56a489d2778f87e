// Chooses the component for the values of the `view` parameter that replace the stage.
import type { ReactNode } from 'react';
import type { Query, View } from '../../../runs/urls/query.ts';
import { SequenceView } from '../../../web/panels/sequence/index.ts';
import { lazyComponent } from '../../../web/ui/loading/lazyComponent.tsx';

const TerminalTool = lazyComponent(() =>
  import('../../../web/panels/terminal/TerminalTool.tsx').then((module) => module.TerminalTool),
);

/**
 * Returns the sequence diagram or the terminal to show below the headline, or null if the view uses the
 * stage.
 */
export function renderStageReplacement(view: View, { from, only }: Query): ReactNode {
  if (view === 'sequence') return <SequenceView looks={false} from={from} only={only} />;
  return view === 'terminal' ? <TerminalTool showsClients /> : null;
}
