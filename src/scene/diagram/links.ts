// Computes the replication arrows from masters to replicas. A dotted line is a healthy link, a gap with a
// clock is a replica that is behind, a solid part shows the progress of a full resync, and a bar across the
// line is a broken link. Pure.
import { isStale } from '../../i18n/texts/stage/stage.ts';
import { isBystander } from './bystanders.ts';
import { createCutTest } from '../../story/state/cuts.ts';
import { pathThrough } from './geometry.ts';
import type { Point } from './geometry.ts';
import { lagToReport } from './lag.ts';
import type { Layout } from './layout.ts';
import { metricsOf } from './metrics.ts';
import { messagePath } from './messageAnimation.ts';
import { arrowHead, pathLength, pointAt, subpathPoints } from './paths.ts';
import type { Path } from './paths.ts';
import { linkName, parseLinkOrMessage } from '../../story/state/selectionNames.ts';
import type { LinkShape } from './shapes.ts';
import type { ServerView, StageInput } from './input.ts';
import { fontSizesFor } from './fontSizes.ts';

/** The length from which a cut link has room for both its scissors and its arrowhead, in arrowheads. */
const MIN_CUT_LINK_HEADS = 6;
/** The length from which a link has room for a clock, in px. On a shorter one, it would hide the arrow. */
const MIN_CLOCK_LINK_PX = 40;
/** Half the width of a link's scissors or clock, px. Nearer to the stage's edge, it would be clipped. */
const ICON_RADIUS_PX = 9;

/** Returns the SVG path data for the part of a path between two fractions of its length. */
const subpathData = (path: Path, from: number, to: number): string =>
  to <= from ? '' : pathThrough(subpathPoints(path, from, to));

function linkStateOf(node: ServerView, behind: number | null, isCut: boolean): LinkShape['state'] {
  if (node.awaitsCopy || (node.copying !== null && !isCut)) return 'copying';
  if (!node.linkUp || isCut) return 'parted';
  return isStale(behind) ? 'behind' : 'follows';
}

/**
 * Returns the position of the RDB icon on a link during a full resync. A small file takes no time, so Flow
 * keeps the icon for as long as it shows the tiles that have arrived.
 */
function rdbIconOn(
  path: Path,
  node: ServerView,
  { data, settings }: StageInput,
  layout: Layout,
): Pick<LinkShape, 'file'> {
  const hasArrived = data?.tiles?.rows.some(
    ({ name, catchUp }) => name === node.name && catchUp?.kind === 'gotFull',
  );
  const share = hasArrived ? 1 : node.awaitsCopy ? null : node.copying;
  if (share === null) return {};
  const size = fontSizesFor(layout.width, settings.theme).mono;
  const margin = Math.min(0.5, (2 * size) / pathLength(path));
  // Between crowded rows, a link bends into the clients' lane, where the icon would lie on their arrows.
  const isCrowded = hasArrived && path.points.length > 2 && pathLength(path) < 5 * size;
  return isCrowded || pathLength(path) < size
    ? {}
    : { file: { ...pointAt(path, margin + share * (1 - 2 * margin)), size } };
}

/**
 * Returns an arrow for each replica, from its master. There is none if either of the two is dead. `signShareOn`
 * gives the place of an arrow's scissors or clock, as a share of its path.
 */
export function linkShapes(
  input: StageInput,
  layout: Layout,
  signShareOn: (path: Path) => number = () => 0.5,
): LinkShape[] {
  const { nodes, cuts, metrics, selection, texts } = input;
  const { positions, head } = layout;
  const isCut = createCutTest(cuts);
  const running = new Set(nodes.filter(({ process }) => process !== 'dead').map(({ name }) => name));
  const byName = new Map(nodes.map((node) => [node.name, node]));
  return nodes.flatMap((node) => {
    if (node.role !== 'replica' || node.master === null) return [];
    const { name, master, shard } = node;
    const from = positions.get(master);
    const to = positions.get(name);
    if (!from || !to) return [];
    if (!running.has(name) || !running.has(master)) return [];
    const path = layout.route(from, to, layout);
    const length = pathLength(path);
    const headSize = Math.min(head, length * 0.5);
    const hasHead = !isCut(master, name) || length > MIN_CUT_LINK_HEADS * head;
    const shaftEnd = hasHead ? Math.max(0, 1 - (headSize * 0.8) / length) : 1;
    const { behind } = lagToReport(node, metricsOf(node, metrics), (other) => byName.get(other));
    const state = linkStateOf(node, behind, isCut(master, name));
    const hasIcon = state === 'parted' || (state === 'behind' && length >= MIN_CLOCK_LINK_PX);
    const gap = hasIcon ? Math.min(0.3, 11 / length) : 0;
    const copied = state === 'copying' ? (node.copying ?? 0) * shaftEnd : 0;
    const share = signShareOn(path);
    const middle = pointAt(path, share);
    const before = pointAt(path, share - 0.04);
    const turn = (Math.atan2(middle.y - before.y, middle.x - before.x) * 180) / Math.PI;
    const selectionName = linkName(master, name);
    return [
      {
        key: name,
        master,
        name: selectionName,
        shard,
        state,
        isCut: isCut(master, name),
        hasIcon,
        spoken: texts.link(master, name),
        selected: selection === selectionName || selection === linkName(name, master),
        recedes: state === 'follows' && isBystander(name, input) && isBystander(master, input),
        path,
        shaft:
          gap > 0
            ? subpathData(path, 0, share - gap) + subpathData(path, share + gap, shaftEnd)
            : subpathData(path, copied, shaftEnd),
        copied: copied > 0 ? subpathData(path, 0, copied) : '',
        head: hasHead
          ? arrowHead(path.points.at(-1) ?? middle, pointAt(path, shaftEnd * 0.97), headSize)
          : '',
        ...(!isCut(master, name) && rdbIconOn(path, node, input, layout)),
        middle: { x: Math.max(ICON_RADIUS_PX, middle.x), y: middle.y, turn },
      },
    ];
  });
}

/**
 * Returns the points of the line that highlights the selected link: along its replication arrow, or else the
 * way of its heartbeats. Null if no link is selected, or an end is not drawn.
 */
export function selectedLinkPoints(
  { nodes, selection }: StageInput,
  layout: Layout,
): readonly Point[] | null {
  const link = parseLinkOrMessage(selection);
  if (!link || link.arrivesAt !== null) return null;
  const { from, to } = link;
  const isReplicaOf = (name: string, other: string): boolean =>
    nodes.some((node) => node.name === name && node.role === 'replica' && node.master === other);
  const kind = isReplicaOf(from, to) || isReplicaOf(to, from) ? 'stream' : 'ping';
  const [first, last] = isReplicaOf(from, to) ? [to, from] : [from, to];
  return messagePath(first, last, kind, layout)?.points ?? null;
}
