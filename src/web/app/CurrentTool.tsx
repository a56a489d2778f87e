// Renders the open tool in the side panel, in place of the story. Each tool is lazy loaded.
import type { ComponentType } from 'react';
import { importLessonPage } from '../../lessons/page/lazy.ts';
import type { Panel, LazyModuleName } from '../store/index.ts';
import { importAuditTool } from '../../audit/page/lazy.ts';
import { LoadError } from '../ui/loading/LoadError.tsx';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';

/** A panel that opens as a tool, in place of the story. */
export type ToolPanelName = Exclude<Panel, 'story' | 'settings' | 'details' | 'lesson'>;

const lazyTool = (piece: LazyModuleName, load: () => Promise<ComponentType>) =>
  lazyComponent(load, <LoadError piece={piece} />);

const toolComponents: Readonly<Record<ToolPanelName, ReturnType<typeof lazyComponent>>> = {
  terminal: lazyTool('terminal', () =>
    import('../panels/terminal/TerminalTool.tsx').then((module) => module.TerminalTool),
  ),
  writes: lazyTool('writes', () =>
    import('../panels/writes/WritesTool.tsx').then((module) => module.WritesTool),
  ),
  figures: lazyTool('figures', () =>
    import('../panels/charts/ChartsTool.tsx').then((module) => module.ChartsTool),
  ),
  compare: lazyTool('compare', () =>
    import('../panels/compare/CompareTool.tsx').then((module) => module.CompareTool),
  ),
  yours: lazyTool('yours', () => importAuditTool().then((module) => module.YourClusterTool)),
};

export function CurrentTool({ tool }: { readonly tool: ToolPanelName }) {
  const Tool = toolComponents[tool];
  return <Tool />;
}

/** The box with a lesson's task, shown while the user solves it in the playground. */
export const PlaygroundTask = lazyComponent(
  () => importLessonPage().then((module) => module.PlaygroundTask),
  null,
);
