// Whether each label stands at its owner, and each line runs between its two ports. Pure.
import { TOLERANCE_PX, heightOf, intersection, isSameBox, widthOf } from './geometry.ts';
import type { Box, Drawing, Point } from './geometry.ts';

interface Fault {
  readonly kind: 'label' | 'arrow';
  readonly what: string;
  readonly box: Box;
}

type Node = Drawing['nodes'][number];
type Arrow = Drawing['arrows'][number];

/** An arrow leaves room for the rings around a node: half of its radius, and this much. */
const REACH_PX = 14;

const middleOf = ({ left, right, top, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});
const boxAt = ({ x, y }: Point): Box => ({ left: x, right: x, top: y, bottom: y });

const gapTo = ({ left, right, top, bottom }: Box, { x, y }: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
const gapToNode = (box: Box, node: Node): number => gapTo(box, middleOf(node.box)) - widthOf(node.box) / 2;
const gapToArrow = (box: Box, { points }: Arrow): number =>
  Math.min(...points.map((point) => gapTo(box, point)));

const nearerNode = (box: Box, own: Node, { nodes }: Drawing): Node | undefined =>
  nodes.find((other) => gapToNode(box, other) < gapToNode(box, own) - TOLERANCE_PX);

/** Within a server's card, a label can be nobody else's. */
function judgeLabel(node: Node, drawing: Drawing): Fault[] {
  const { name, label, card } = node;
  if (!label || (card && isSameBox(label, intersection(label, card)))) return [];
  const other = nearerNode(label, node, drawing);
  return other
    ? [{ kind: 'label', what: `the label of ${name} is nearer to ${other.name}`, box: label }]
    : [];
}

/** Whether the end of an arrow touches a node, or its card if it has one. */
const isAtNode = (end: Box, node: Node, drawing: Drawing): boolean =>
  node.card
    ? gapTo(node.card, middleOf(end)) <= REACH_PX
    : gapToNode(end, node) <= widthOf(node.box) / 4 + REACH_PX && !nearerNode(end, node, drawing);

function* judgeArrow(arrow: Arrow, drawing: Drawing): Generator<Fault> {
  const { from, to, points, words } = arrow;
  const what = `the arrow from ${from} to ${to}`;
  const start = boxAt(points[0] ?? { x: 0, y: 0 });
  const end = boxAt(points.at(-1) ?? { x: 0, y: 0 });
  for (const [name, box] of [
    [from, start],
    [to, end],
  ] as const) {
    const node = drawing.nodes.find((each) => each.name === name);
    if (!node || !isAtNode(box, node, drawing))
      yield { kind: 'arrow', what: `${what} does not end at ${name}`, box };
  }
  // Arrows that join share their words.
  const hasWords = drawing.arrows.some(
    (other) =>
      (other.to === to || other.from === from) && other.words && gapToArrow(other.words, arrow) === 0,
  );
  if (!hasWords) yield { kind: 'arrow', what: `${what} has no words on it`, box: words ?? end };
  if (!words) return;
  const middle = boxAt(middleOf(words));
  if (drawing.arrows.some((other) => gapToArrow(middle, other) < gapToArrow(middle, arrow) - TOLERANCE_PX))
    yield { kind: 'label', what: `the words of ${what} are nearer to another arrow`, box: words };
}

/** A line may stop this far from the edge that it meets. */
const PORT_PX = 8;

function judgeLine(
  { name, nodes: names, tips }: Drawing['lines'][number],
  { nodes, sources }: Drawing,
): Fault[] {
  const touches = (box: Box, tip: Box): boolean =>
    Math.min(widthOf(intersection(box, tip)), heightOf(intersection(box, tip))) >= -PORT_PX;
  const ports = nodes
    .filter((node) => names.includes(node.name))
    .map(({ card, outline }) => [card ?? outline, outline]);
  const loose = tips.find(
    (tip) => ![...ports.flat(), ...(names.length === 1 ? sources : [])].some((box) => touches(box, tip)),
  );
  // The two tips must not both be at one end.
  const isJoined =
    names.length === 1 || ports.every((boxes) => boxes.some((box) => tips.some((tip) => touches(box, tip))));
  const tip = loose ?? (isJoined ? undefined : tips[0]);
  return tip ? [{ kind: 'arrow', what: `${name} does not end on its port`, box: tip }] : [];
}

export const judgeOwners = (drawing: Drawing): Fault[] => [
  ...drawing.nodes.flatMap((node) => judgeLabel(node, drawing)),
  ...drawing.lines.flatMap((line) => judgeLine(line, drawing)),
  ...drawing.arrows.flatMap((arrow) => [...judgeArrow(arrow, drawing)]),
];
