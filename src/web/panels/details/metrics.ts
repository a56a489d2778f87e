// Figures of a node that change with every frame, read from the frame's packed numbers.
import { tenths } from '../../../i18n';
import { hasCopiedNothing, hidesBytes } from '../../../i18n/stage';
import type { Catalogue, DetailsTexts } from '../../../i18n';
import type { NodeView, Latest, ServerView } from '../../store';
import { METRIC_STRIDE } from '../../../worker/protocol';

export const offsetIn = ({ metrics }: Latest, { index, offset }: ServerView): number =>
  metrics[index * METRIC_STRIDE] ?? offset;

/** Bytes behind its master; NaN if unknown. */
const lagIn = ({ metrics }: Latest, { index }: NodeView): number =>
  metrics[index * METRIC_STRIDE + 1] ?? Number.NaN;

/** Age of the oldest acknowledged write that it lacks, µs; NaN if unknown. */
const behindIn = ({ metrics }: Latest, { index }: NodeView): number =>
  metrics[index * METRIC_STRIDE + 4] ?? Number.NaN;

/** Whether the master at the head of its chain is dead. Replicas may follow each other in a circle. */
function hasDeadMaster({ nodes }: Latest, node: NodeView): boolean {
  const chain = new Set([node]);
  for (const each of chain) {
    if (each.role !== 'replica') return each.process === 'dead';
    const above = nodes.find(({ name }) => name === each.master);
    if (above) chain.add(above);
  }
  return false;
}

/** How far it is behind, in bytes and in time. Under a dead master the time is left out: what it lacks only gets older. */
export function lagText(
  { number }: Catalogue,
  facts: DetailsTexts['facts'],
  latest: Latest,
  node: NodeView,
): string {
  const bytes = lagIn(latest, node);
  const behind = behindIn(latest, node);
  const isEmpty = node.role === 'replica' && hasCopiedNothing(node);
  if (behind > 0 && (isEmpty || hasDeadMaster(latest, node))) return facts.lacksWrites;
  const master = latest.nodes.find(({ name }) => node.role === 'replica' && name === node.master);
  const parts = [
    ...(Number.isNaN(bytes) || hidesBytes(master, behind) ? [] : [facts.bytes(number(bytes))]),
    ...(Number.isNaN(behind) ? [] : [facts.behind(tenths(behind))]),
  ];
  return parts.join(' · ') || '–';
}

export const keysIn = ({ metrics }: Latest, { index }: NodeView): number =>
  metrics[index * METRIC_STRIDE + 2] ?? Number.NaN;

/** The memory of a server in bytes, or the sum of all. */
export const memoryIn = ({ metrics, nodes }: Latest, only?: NodeView): number =>
  (only ? [only] : nodes).reduce((sum, { index }) => {
    const bytes = metrics[index * METRIC_STRIDE + 3] ?? Number.NaN;
    return Number.isNaN(bytes) ? sum : sum + bytes;
  }, 0);
