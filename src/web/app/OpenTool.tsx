// The tool in the place of the story, or a lesson. Each is loaded on demand.
import type { Panel } from '../store';
import { part } from '../ui/part';

export type InPlace = Exclude<Panel, 'story' | 'details'>;

const learn = () => import('../panels/learn');
const tools: Readonly<Record<InPlace, ReturnType<typeof part>>> = {
  terminal: part(() => import('../panels/terminal/TerminalTool').then((parts) => parts.TerminalTool)),
  network: part(() => import('../panels/network/NetworkTool').then((parts) => parts.NetworkTool)),
  slots: part(() => import('../panels/slots/SlotsTool').then((parts) => parts.SlotsTool)),
  writes: part(() => import('../panels/writes/WritesTool').then((parts) => parts.WritesTool)),
  figures: part(() => import('../panels/charts/ChartsTool').then((parts) => parts.ChartsTool)),
  compare: part(() => import('../panels/compare/CompareTool').then((parts) => parts.CompareTool)),
  yours: part(() => import('../panels/yourCluster/YoursTool').then((parts) => parts.YoursTool)),
  learn: part(() => learn().then((parts) => parts.Contents)),
  lesson: part(() => learn().then((parts) => parts.Lesson)),
};

export function OpenTool({ tool }: { readonly tool: InPlace }) {
  const Part = tools[tool];
  return <Part />;
}

export const Task = part(() => learn().then((parts) => parts.Task), null);
