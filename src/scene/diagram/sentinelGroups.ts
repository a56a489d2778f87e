// Sentinels are one group with one line to their master. The group opens to show their labels while they are
// the subject or in trouble, and a cut parts it. Pure.
import { groupBy, sum } from '../../runs/lists.ts';
import { createCutTest } from '../../story/state/cuts.ts';
import { isSentinel } from '../../story/state/servers.ts';
import { isLongName, radiusForMark } from './abbreviations.ts';
import { arrowMessagesIn } from './arrowMessages.ts';
import type { FontSizes } from './fontSizes.ts';
import type { Box } from './geometry.ts';
import type { NodeView, SentinelView, StageInput } from './input.ts';
import type { LabelPosition } from './labels.ts';
import type { Layout, NodePosition, SceneRequest, SentinelGroup, ViewLayoutRequest } from './layout.ts';
import { messagePath } from './messageAnimation.ts';
import type { LineShape, TextShape } from './shapes.ts';
import { quietText } from './textBounds.ts';

/** Heights in em: of a group's card, and of the lane below it for the arrows between its sentinels. */
export const SENTINEL_GROUP_EM = { height: 3.4, lane: 2.3 } as const;

/** Widths in em: of a card's padding, of the least and the preferred label, of the gap between two groups, and of "+9". */
const widthsInEm = { padding: 0.5, minLabel: 6, label: 10, gap: 1.6, count: 2.6 } as const;

const isCalm = ({ process, failover, isUnanswered, tilt, verdicts, follows }: SentinelView): boolean =>
  process === 'up' &&
  !failover &&
  !isUnanswered &&
  !tilt &&
  follows !== null &&
  verdicts.every(({ about }) => about !== follows);

/** Returns the names of the sentinels that need a label, the most important first. */
export function notableSentinels({ nodes, subject, selection }: StageInput): string[] {
  const sentinels = nodes.filter(isSentinel);
  const isDivided = sentinels.some(({ follows }) => follows !== sentinels[0]?.follows);
  // That a sentinel has stopped can be seen without a label.
  const runningFirst = sentinels.toSorted((a, b) => Number(b.process === 'up') - Number(a.process === 'up'));
  const troubled = runningFirst.flatMap((node) => (isDivided || !isCalm(node) ? node.name : []));
  return [...new Set([...(subject?.nodes ?? []), selection ?? '', ...troubled])].filter((name) =>
    sentinels.some((node) => node.name === name),
  );
}

const radiusOf = (nodes: readonly NodeView[], { facts, least }: FontSizes): number =>
  Math.max(1.05 * facts, ...nodes.map(({ name }) => (isLongName(name) ? 0 : radiusForMark(name, least))));

/** Returns the width of a row of closed groups, in em. */
export const closedGroupsWidth = (groups: readonly (readonly NodeView[])[], type: FontSizes): number =>
  sum(
    groups.map(
      (nodes) =>
        (nodes.length * radiusOf(nodes, type) * 2.4) / type.facts + 2 * widthsInEm.padding + widthsInEm.gap,
    ),
  ) - widthsInEm.gap;

/**
 * Places groups of sentinels side by side at the top of an area. `align` is 0 for its left edge, and 0.5 for its
 * middle. A sentinel without room is counted in the caption.
 */
export function placeSentinelGroups(
  groups: readonly (readonly NodeView[])[],
  area: Omit<Box, 'bottom'>,
  align: number,
  { input, type }: ViewLayoutRequest,
): SentinelGroup[] {
  const em = type.facts;
  const all = groups.flat();
  const r = radiusOf(all, type);
  const [pitch, padding, gap] = [r * 2.4, widthsInEm.padding * em, widthsInEm.gap * em];
  const forCount = all.length > 3 ? widthsInEm.count * em : 0;
  const room = area.right - area.left + gap - groups.length * (2 * padding + gap) - forCount + 0.01;
  const notable = notableSentinels(input).flatMap((name) => all.filter((node) => node.name === name));
  const ranked = [...new Set([...notable, ...all])];
  // Labels for one that asks and one that votes come before the places of more than three.
  const reserved = Math.min(notable.length, 2) * widthsInEm.minLabel * em;
  const fitting = (width: number): number => Math.floor(width / pitch);
  const count = Math.max(1, Math.min(3, fitting(room)), fitting(room - reserved));
  const shown = ranked.slice(0, count);
  const spare = room - shown.length * pitch;
  const labelled =
    notable.length > 0 ? shown.slice(0, Math.max(0, Math.floor(spare / (widthsInEm.minLabel * em)))) : [];
  const extent = Math.min(widthsInEm.label * em, spare / Math.max(1, labelled.length));
  const { top } = area;
  const bottom = top + SENTINEL_GROUP_EM.height * em;
  const y = (top + bottom) / 2;
  let x = area.left + align * Math.max(0, spare - labelled.length * extent);
  return groups.flatMap((nodes, at) => {
    const left = x;
    const positions: NodePosition[] = [];
    const labels: [string, LabelPosition][] = [];
    x += padding;
    for (const node of nodes.filter((each) => shown.includes(each))) {
      positions.push({ name: node.name, shard: -1, front: false, beside: [], x: x + pitch / 2, y, r });
      x += pitch;
      if (!labelled.includes(node)) continue;
      const box = { left: x + em / 8, right: x + extent, top: y - type.line, bottom: y + type.line };
      labels.push([
        node.name,
        { anchor: 'start', beside: true, x: box.left, y, extent: extent - em / 8, lines: 2, box },
      ]);
      x += extent;
    }
    const box = { left, right: x + padding, top, bottom };
    x = box.right + gap;
    // The last caption may reach into the margin around the area.
    const caption = {
      ...box,
      left: box.right + em * 0.4,
      right: at === groups.length - 1 ? area.right + em * 0.3 : box.right,
    };
    return positions.length > 0
      ? { names: nodes.map(({ name }) => name), box, positions, labels, caption }
      : [];
  });
}

/** Returns the caption of each group that is closed or has sentinels without room. */
export const sentinelCaptions = ({ input, layout, type, measure }: SceneRequest<Layout>): TextShape[] =>
  (layout.groups ?? []).flatMap(({ names, positions, labels, caption: { left, right, top, bottom } }) => {
    const { sentinels } = input.texts.flow;
    const hidden = names.length - positions.length;
    const wordings = hidden > 0 ? [`+${hidden}`] : labels.length > 0 ? [] : [sentinels(names.length)];
    const text = wordings.find((each) => left + measure(each, 'plain', type.facts) <= right);
    const place = { x: left, y: (top + bottom) / 2 };
    return text ? { ...quietText(`sentinels ${names[0]}`, text, place, type), labelOf: names } : [];
  });

/**
 * Returns the line from each group to each master that its sentinels watch. A cut link has a line of its own, and
 * that to a silent master gives way to the arrows of a failover.
 */
export function watchLines({ input, layout }: SceneRequest<Layout>): LineShape[] {
  const isCut = createCutTest(input.cuts);
  const isFailingOver = (): boolean =>
    arrowMessagesIn(input, []).some(({ kind }) => kind !== 'noAnswer' && kind !== 'report');
  return (layout.groups ?? []).flatMap(({ positions }) => {
    const watching = input.nodes
      .filter(isSentinel)
      .filter(
        ({ name, process }) => process === 'up' && positions.some((position) => position.name === name),
      );
    return [...groupBy(watching, ({ follows }) => follows)].flatMap(([master, all]): LineShape | [] => {
      const own = all.filter(({ name }) => master !== null && !isCut(name, master) && !isCut(master, name));
      const isSilent = own.some(({ isUnanswered }) => isUnanswered);
      const path =
        master &&
        own[0] &&
        !(isSilent && isFailingOver()) &&
        messagePath(own[0].name, master, 'ping', layout);
      if (!path) return [];
      const ends = [...own.map(({ name }) => name), master];
      return isSilent
        ? { kind: 'unanswered', tone: 'suspected', ends, path }
        : { kind: 'answered', tone: 'quiet', ends, path };
    });
  });
}
