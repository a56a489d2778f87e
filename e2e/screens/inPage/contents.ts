// Measures the lines of a picture, what they may not cross, and its captions with the servers' rows.
// Boundary: judges nothing.
import { hasArea, union } from '../geometry.ts';
import type { Box, Contents, Point } from '../geometry.ts';

const STEP_PX = 2;

/** The shafts of messages, requests, replication links and watch lines. */
const LINES = ':is([data-arrow], .hs-link, .hs-watch, .hs-ray) .hs-shaft';

/** A text of the picture, with a box around the letters of each of its lines. */
export interface MeasuredText {
  readonly element: Element;
  readonly name: string;
  readonly boxes: readonly Box[];
}

const isPainted = (element: Element): boolean =>
  element.checkVisibility({ opacityProperty: true, visibilityProperty: true });

function boxOf(element: Element): Box {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  return { left, top, right, bottom };
}

function pointsAlong(line: SVGGeometryElement): Point[] {
  const matrix = line.getScreenCTM();
  const length = line.getTotalLength();
  if (!matrix || length === 0) return [];
  return Array.from({ length: length / STEP_PX + 1 }, (_, step) => {
    const { x, y } = line.getPointAtLength(step * STEP_PX).matrixTransform(matrix);
    return { x, y };
  });
}

/** Returns the name of the arrow that an element is a part of. Arrows that join share their words, and a name. */
function arrowNameOf(element: Element): string | null {
  const arrow = element.closest<SVGElement>('[data-arrow]');
  if (arrow) return `the ${arrow.dataset['arrow']} arrow`;
  if (element.closest('.hs-ray, .hs-pill')) return "the request's arrow";
  if (element.closest('.hs-link, .hs-rdb')) return 'a replication arrow';
  return element.closest('.hs-watch') ? 'a line between servers' : null;
}

/** Each row of squares is one thick dashed line, and the box of a path leaves out its thickness. */
function squaresBox(squares: SVGGraphicsElement): Box {
  const { x, y, width, height } = squares.getBBox();
  const half = Number(squares.getAttribute('stroke-width')) / 2;
  const matrix = squares.getScreenCTM() ?? undefined;
  const start = new DOMPoint(x, y - half).matrixTransform(matrix);
  const end = new DOMPoint(x + width, y + height + half).matrixTransform(matrix);
  return { left: start.x, top: start.y, right: end.x, bottom: end.y };
}

/** A server's row is its card in Shards, and its circle with its strip of tiles in Flow. */
function rowsOf(stage: Element): Contents['rows'] {
  return [...stage.querySelectorAll<SVGElement>('[data-node]')].flatMap((node) => {
    const server = node.dataset['node'] ?? '';
    const card = stage.querySelector(`[data-card="${server}"]`);
    const strip = stage.querySelector(`[data-strip="${server}"]`);
    const body = node.querySelector('.hs-body');
    if (card) return { server, box: boxOf(card) };
    if (!strip || !body) return [];
    const { left, right } = boxOf(stage);
    return { server, box: { ...union([boxOf(strip), boxOf(body)]), left, right } };
  });
}

export function contentsOf(stage: Element, allTexts: readonly MeasuredText[]): Contents {
  const painted = <T extends Element>(selector: string): T[] =>
    [...stage.querySelectorAll<T>(selector)].filter(isPainted);
  const texts = allTexts.filter(({ element }) => stage.contains(element));
  const obstacles = [
    ...texts.flatMap(({ element, name, boxes }) =>
      boxes.map((box) => ({ name: `"${name}"`, box, owner: arrowNameOf(element) })),
    ),
    ...painted<SVGPathElement>('path.hs-stored').map((squares) => ({
      name: `the squares of ${squares.dataset['on']}`,
      box: squaresBox(squares),
      owner: null,
    })),
    ...painted('.hs-tile > rect').map((tile) => ({ name: 'a tile', box: boxOf(tile), owner: null })),
  ];
  return {
    lines: painted<SVGGeometryElement>(LINES).map((line) => ({
      name: arrowNameOf(line) ?? 'a line',
      points: pointsAlong(line),
    })),
    obstacles: obstacles.filter(({ box }) => hasArea(box)),
    captions: texts.flatMap(({ element, name, boxes }) => {
      const server = element.closest<SVGElement>('[data-caption-of]')?.dataset['captionOf'];
      return server ? { name, server, box: union(boxes) } : [];
    }),
    rows: rowsOf(stage),
  };
}
