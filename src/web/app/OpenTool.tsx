// Renders the open tool in the side panel, in place of the story. Each tool is lazy loaded.
import type { ComponentType } from 'react';
import type { Panel, Piece } from '../store';
import { Missing } from '../ui/Missing';
import { useOpenDrawer } from '../ui/openDrawer';
import { part } from '../ui/part';

/** A panel that opens as a tool, in place of the story. */
export type InPlace = Exclude<Panel, 'story' | 'settings' | 'details' | 'learn' | 'lesson'>;

const named = (piece: Piece, load: () => Promise<ComponentType>) => part(load, <Missing piece={piece} />);

const tools: Readonly<Record<InPlace, ReturnType<typeof part>>> = {
  terminal: named('terminal', () =>
    import('../panels/terminal/TerminalTool').then((module) => module.TerminalTool),
  ),
  writes: named('writes', () => import('../panels/writes/WritesTool').then((module) => module.WritesTool)),
  figures: named('figures', () => import('../panels/charts/ChartsTool').then((module) => module.ChartsTool)),
  compare: named('compare', () =>
    import('../panels/compare/CompareTool').then((module) => module.CompareTool),
  ),
  yours: named('yours', () => import('../panels/yourCluster/YoursTool').then((module) => module.YoursTool)),
};

export function OpenTool({ tool }: { readonly tool: InPlace }) {
  useOpenDrawer(['writes', 'figures'].includes(tool)); // the other tools need the ring
  const Tool = tools[tool];
  return <Tool />;
}

/** The box with a lesson's task, shown while the user solves it in the playground. */
export const Task = part(() => import('../panels/learn').then((module) => module.Task), null);
