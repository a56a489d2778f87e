// Renders the open tool in the side panel, in place of the story. Each tool is lazy loaded.
import type { ComponentType } from 'react';
import type { Panel, Piece } from '../store';
import { Missing } from '../ui/Missing';
import { useOpenDrawer } from '../ui/openDrawer';
import { part } from '../ui/part';

export type InPlace = Exclude<Panel, 'story' | 'settings' | 'details' | 'learn' | 'lesson'>;

const named = (piece: Piece, load: () => Promise<ComponentType>) => part(load, <Missing piece={piece} />);

const tools: Readonly<Record<InPlace, ReturnType<typeof part>>> = {
  terminal: named('terminal', () =>
    import('../panels/terminal/TerminalTool').then((parts) => parts.TerminalTool),
  ),
  writes: named('writes', () => import('../panels/writes/WritesTool').then((parts) => parts.WritesTool)),
  figures: named('figures', () => import('../panels/charts/ChartsTool').then((parts) => parts.ChartsTool)),
  compare: named('compare', () => import('../panels/compare/CompareTool').then((parts) => parts.CompareTool)),
  yours: named('yours', () => import('../panels/yourCluster/YoursTool').then((parts) => parts.YoursTool)),
};

export function OpenTool({ tool }: { readonly tool: InPlace }) {
  useOpenDrawer(['writes', 'figures'].includes(tool)); // the other tools need the ring
  const Part = tools[tool];
  return <Part />;
}

export const Task = part(() => import('../panels/learn').then((parts) => parts.Task), null);
