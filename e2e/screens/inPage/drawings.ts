// Measures the nodes, labels and arrows of a picture. Boundary: judges nothing.
import { hasArea, intersection, isSameBox, union } from '../geometry.ts';
import type { Box, Drawing, Extent, Point } from '../geometry.ts';

const STEP_PX = 3;

function boxOf(element: Element): Box {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  return { left, top, right, bottom };
}

const boxesIn = (parent: Element, selector: string): Box[] =>
  [...parent.querySelectorAll(selector)].map(boxOf).filter(hasArea);

const boxIn = (parent: Element, selector: string): Box | null => boxesIn(parent, selector)[0] ?? null;

/** Returns where a line begins, and where it ends: at its head, if it has one. */
function tipsOf(line: Element): Box[] {
  const [shaft, head] = ['.hs-shaft, .hs-request-lane', '.hs-head'].map((selector) => {
    const path = line.querySelector<SVGPathElement>(selector);
    return path?.getAttribute('d') ? path : null;
  });
  const matrix = shaft?.getScreenCTM();
  if (!shaft || !matrix) return [];
  const tipAt = (path: SVGPathElement, length: number): Box => {
    const { x, y } = path.getPointAtLength(length).matrixTransform(matrix);
    return { left: x, right: x, top: y, bottom: y };
  };
  const first = line.querySelector<SVGPathElement>('.hs-copied[d^="M"]') ?? shaft;
  return [tipAt(first, 0), head ? boxOf(head) : tipAt(shaft, shaft.getTotalLength())];
}

const linesOf = (stage: Element): Drawing['lines'] =>
  [...stage.querySelectorAll<SVGElement>(':is(.hs-link, .hs-watch, .hs-ray, .hs-stream)[data-ends]')].flatMap(
    (line) => {
      const { ends = '', server } = line.dataset;
      const nodes = (server ?? ends)
        .split(' ')
        .filter((name) => stage.querySelector(`[data-node="${name}"]`));
      const tips = tipsOf(line);
      return nodes.length > 0 && tips.length > 0 ? { name: `${line.classList[0]} ${ends}`, nodes, tips } : [];
    },
  );

export function extentOf(stage: Element): Extent[] {
  const drawn = boxesIn(stage, 'g[class^="hs-layer-"]');
  const label = stage.querySelector<SVGTextElement>('[data-label] text');
  const fontPx = label ? parseFloat(getComputedStyle(label).fontSize) * (label.getScreenCTM()?.a ?? 1) : 0;
  return drawn.length > 0 ? [{ stage: boxOf(stage), drawn: union(drawn), fontPx }] : [];
}

function pointsOf(arrow: Element): Point[] {
  const shaft = arrow.querySelector<SVGPathElement>('.hs-shaft');
  const head = arrow.querySelector<SVGPathElement>('.hs-head');
  const matrix = shaft?.getScreenCTM();
  if (!shaft || !head || !boxIn(arrow, '.hs-head') || !matrix) return [];
  const points = Array.from({ length: shaft.getTotalLength() / STEP_PX + 1 }, (_, step) => {
    const { x, y } = shaft.getPointAtLength(step * STEP_PX).matrixTransform(matrix);
    return { x, y };
  });
  const tip = head.getPointAtLength(0).matrixTransform(matrix);
  return [...points, { x: tip.x, y: tip.y }];
}

export const drawingOf = (stage: Element): Drawing => ({
  nodes: [...stage.querySelectorAll<SVGElement>('[data-node]')].flatMap((node) => {
    const name = node.dataset['node'] ?? '';
    const box = boxIn(node, '.hs-body');
    const selector = `[data-label="${name}"]`;
    // In a crowd, a label begins with the name of its node.
    const isNamed = stage.querySelector(selector)?.textContent.startsWith(name);
    return box
      ? {
          name,
          box,
          label: isNamed ? null : boxIn(stage, selector),
          card: boxesIn(stage, '[data-card]').find((card) => isSameBox(box, intersection(box, card))) ?? null,
          outline: boxOf(node),
        }
      : [];
  }),
  lines: linesOf(stage),
  sources: boxesIn(
    stage,
    stage.matches('[data-view="ring"]')
      ? '.hs-client, .hs-wall'
      : '.hs-client, .hs-segment, .hs-area-vacated',
  ),
  arrows: [...stage.querySelectorAll<SVGElement>('[data-arrow]')].map((arrow) => ({
    from: arrow.dataset['from'] ?? '',
    to: arrow.dataset['to'] ?? '',
    points: pointsOf(arrow),
    words: boxIn(arrow, 'text'),
  })),
});
