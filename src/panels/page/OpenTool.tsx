// The tool in the place of the story, or a lesson. Each is loaded on demand.
import type { Panel } from '../../store';
import { part } from './part';

export type InPlace = Exclude<Panel, 'story' | 'details'>;

const learn = () => import('../learn');
const tools: Readonly<Record<InPlace, ReturnType<typeof part>>> = {
  terminal: part(() => import('../terminal/TerminalTool').then((parts) => parts.TerminalTool)),
  network: part(() => import('../network/NetworkTool').then((parts) => parts.NetworkTool)),
  slots: part(() => import('../slots/SlotsTool').then((parts) => parts.SlotsTool)),
  writes: part(() => import('../writes/WritesTool').then((parts) => parts.WritesTool)),
  figures: part(() => import('../figures/FiguresTool').then((parts) => parts.FiguresTool)),
  compare: part(() => import('../compare/CompareTool').then((parts) => parts.CompareTool)),
  yours: part(() => import('../yours/YoursTool').then((parts) => parts.YoursTool)),
  learn: part(() => learn().then((parts) => parts.Contents)),
  lesson: part(() => learn().then((parts) => parts.Lesson)),
};

export function OpenTool({ tool }: { readonly tool: InPlace }) {
  const Part = tools[tool];
  return <Part />;
}

export const Task = part(() => learn().then((parts) => parts.Task), null);
