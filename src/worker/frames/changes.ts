// The part of a survey that the page does not have yet, so that a thousand nodes are not sent again with every frame.
// Boundary: compares values. Offsets and key counts change all the time and are sent as figures instead, except for a master's first keys.
import type { NodeView, Survey } from '../../engine/survey/view';
import type { Frame } from '../protocol';

/** What the page has. */
export interface Sent {
  survey: Survey | null;
  readonly nodes: Map<number, NodeView>;
}

export const nothingSent = (): Sent => ({ survey: null, nodes: new Map() });

/** The part of a survey that is news; from then on the page has it. With `exact`, offsets and key counts are news, too. */
export function changesIn(
  sent: Sent,
  survey: Survey,
  exact = false,
): Pick<Frame, 'nodes' | 'ring' | 'outlook' | 'cuts'> {
  const before = sent.survey;
  if (before === survey) return { nodes: [], ring: null, outlook: null, cuts: null };
  sent.survey = survey;
  return {
    nodes: [...survey.nodes, ...survey.sentinels].filter((node) => isNews(sent, node, exact)),
    ring: isSame(before?.ring, survey.ring) ? null : survey.ring,
    outlook: isSame(before?.outlook, survey.outlook) ? null : survey.outlook,
    cuts: isSame(before?.cuts, survey.cuts) ? null : survey.cuts,
  };
}

/** Sent with every frame. */
const moving: ReadonlySet<string> = new Set(['offset', 'lag', 'behind', 'keys', 'memory', 'load']);

/** A replica's figures stand still while it gets nothing from a master, and they decide which replica should take over. */
const isUnfed = (node: NodeView): boolean => node.role === 'replica' && node.lag === null;
const ageing: ReadonlySet<string> = new Set(['behind', 'memory', 'load']);

/** A headline counts them. */
const secondsBehind = (node: NodeView | undefined): number =>
  node?.role === 'replica' ? Math.floor((node.behind ?? 0) / 1_000_000) : 0;

function isNews({ nodes }: Sent, node: NodeView, exact: boolean): boolean {
  const before = nodes.get(node.index);
  // They decide which kill is suggested.
  const hasFirstKeys =
    node.role === 'master' && before?.role === 'master' && before.keys === 0 && node.keys > 0;
  const isLater = secondsBehind(before) !== secondsBehind(node);
  if (!hasFirstKeys && !isLater && isSame(before, node, exact ? undefined : isUnfed(node) ? ageing : moving))
    return false;
  nodes.set(node.index, node);
  return true;
}

/** Whether two values of one type are equal, apart from the fields in `but`. */
function isSame(a: unknown, b: unknown, but?: ReadonlySet<string>): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  const [one, other] = [a, b] as Readonly<Record<string, unknown>>[];
  for (const name in one) if (!but?.has(name) && !isSame(one[name], other?.[name])) return false;
  // An optional field may have appeared.
  for (const name in other) if (!but?.has(name) && !(name in a) && other[name] !== undefined) return false;
  return true;
}
