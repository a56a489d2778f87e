// Measures the screen: each text, what clips it, and what is painted over it. Boundary: judges nothing.
// It does not see text on a canvas or in CSS `content`.
import { ALWAYS_LABELLED_COUNT } from '../../../src/scene/diagram/bystanders.ts';
import { clipped, hasArea, intersection, union } from '../geometry.ts';
import type { Box, Clip, Cover, Geometry, Item, Landmarks, SubjectItem, TextItem } from '../geometry.ts';
import { contentsOf } from './contents.ts';
import { drawingOf, extentOf } from './drawings.ts';
import { signsOf } from './signs.ts';

const plain = ({ left, top, right, bottom }: Box): Box => ({ left, top, right, bottom });
const boxOf = (element: Element): Box => plain(element.getBoundingClientRect());

export const rendered = (selector: string): Element[] =>
  [...document.querySelectorAll(selector)].filter((element) =>
    element.checkVisibility({ visibilityProperty: true }),
  );

export function pictureBox({ picture }: Landmarks): Box | null {
  const boxes = rendered(picture).map(boxOf);
  return boxes.length > 0 ? union(boxes) : null;
}

/** Text for screen readers is kept in a box of one pixel, or clipped away. */
function isForScreenReaders(element: Element | null): boolean {
  if (!element) return false;
  const { position, overflow, clipPath } = getComputedStyle(element);
  const isTiny = position === 'absolute' && overflow !== 'visible' && !hasArea(boxOf(element));
  return isTiny || clipPath === 'inset(50%)' || isForScreenReaders(element.parentElement);
}

function isSeen(element: Element, marks: Landmarks): boolean {
  if (element.closest(marks.ignored) || isForScreenReaders(element)) return false;
  if (element.parentElement && getComputedStyle(element).display === 'contents')
    return isSeen(element.parentElement, marks);
  return element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
}

const nameOf = (element: Element): string =>
  (
    element.textContent.trim() ||
    element.ariaLabel ||
    `<${element.localName} ${element.classList.value}>`
  ).replaceAll(/\s+/g, ' ');

/** By how much transforms, zoom and a viewBox enlarge the element. */
function scaleOf(element: Element | null): number {
  if (!element) return 1;
  const matrix = element instanceof SVGGraphicsElement && element.getScreenCTM();
  if (matrix) return Math.hypot(matrix.c, matrix.d);
  const { transform, scale, zoom } = getComputedStyle(element);
  const { c, d } = new DOMMatrix(transform);
  const factor = scale === 'none' ? 1 : Number(scale.split(' ').at(-1));
  return Math.hypot(c, d) * factor * Number(zoom) * scaleOf(element.parentElement);
}

/** The next element that can clip this one. A positioned element escapes the panes below its containing block. */
function containerOf(element: Element): Element | null {
  const isOutOfFlow = ['absolute', 'fixed'].includes(getComputedStyle(element).position);
  return isOutOfFlow && element instanceof HTMLElement ? element.offsetParent : element.parentElement;
}

const axes = ['x', 'y'] as const;

const mayScroll = (pane: Element, axis: Clip['axis'], { scrolls, scrollsVertically }: Landmarks): boolean =>
  pane.closest(axis === 'x' ? scrolls : `${scrolls}, ${scrollsVertically}`) !== null;

const edgesOf = ({ left, top, right, bottom }: Box, axis: Clip['axis']) =>
  axis === 'x' ? { axis, from: left, to: right } : { axis, from: top, to: bottom };

/** What clips the content of the element. */
function clipsOf(element: Element | null, marks: Landmarks): Clip[] {
  if (!element || element === document.body)
    return axes.map((axis) => ({
      ...edgesOf({ left: 0, top: 0, right: innerWidth, bottom: innerHeight }, axis),
      mayScroll: mayScroll(document.documentElement, axis, marks),
      isScreen: true,
      isInPicture: false,
    }));
  const style = getComputedStyle(element);
  const canClip = element instanceof SVGSVGElement || !['inline', 'contents'].includes(style.display);
  const own = axes.flatMap((axis) => {
    const overflow = axis === 'x' ? style.overflowX : style.overflowY;
    if (!canClip || overflow === 'visible') return [];
    return {
      ...edgesOf(boxOf(element), axis),
      mayScroll: ['auto', 'scroll'].includes(overflow) && mayScroll(element, axis, marks),
      isScreen: false,
      isInPicture: element.closest(marks.picture) !== null,
    };
  });
  return [...own, ...clipsOf(containerOf(element), marks)];
}

const alphaOf = (color: string): number => Number(/(?:^rgba\(.*,|\/) ([\d.]+)\)$/.exec(color)?.[1] ?? 1);

interface Surface {
  readonly element: Element;
  readonly box: Box;
  /** A button that is only its words covers only the text of a picture. */
  readonly isClear: boolean;
}

/** All that can hide a text. */
function surfacesOf(marks: Landmarks): Surface[] {
  const icon = `:is(${marks.control}) svg > *`;
  return [...document.body.querySelectorAll(`:not(svg *), ${icon}`)].flatMap((element) => {
    const alpha = element.matches(icon) ? 1 : alphaOf(getComputedStyle(element).backgroundColor);
    const hides =
      alpha > 0.8 || (element.matches(marks.control) && (alpha > 0 || element.textContent !== ''));
    if (!hides || !isSeen(element, marks)) return [];
    const clips = clipsOf(containerOf(element), marks);
    return [...element.getClientRects()].map((box) => ({
      element,
      isClear: alpha === 0,
      box: clips.reduce(clipped, plain(box)),
    }));
  });
}

function isAbove(surface: Surface, element: Element, box: Box): boolean {
  const shared = intersection(surface.box, box);
  if (!hasArea(shared) || surface.element.contains(element) || element.contains(surface.element))
    return false;
  const stack = document.elementsFromPoint(
    (shared.left + shared.right) / 2,
    (shared.top + shared.bottom) / 2,
  );
  return stack.find((hit) => hit === surface.element || hit.contains(element)) === surface.element;
}

function stickyAround(element: Element | null): Element | null {
  if (!element || getComputedStyle(element).position === 'sticky') return element;
  return stickyAround(element.parentElement);
}

function coverOf({ element, box }: Surface, covered: Element, marks: Landmarks): Cover {
  const isSticky = stickyAround(element)?.contains(covered) === false;
  const isOverlay = element.closest(marks.overlay)?.contains(covered) === false;
  return {
    name: nameOf(element.closest(marks.control) ?? element),
    box,
    isInPicture: element.closest(marks.picture) !== null && !element.closest(marks.control),
    isSticky,
    isIntended: isOverlay || (isSticky && mayScroll(element, 'y', marks) && mayScroll(covered, 'y', marks)),
  };
}

/** A line's box has empty room above and below its letters. In usual fonts, the baseline is at four fifths of it. */
function inkOf({ left, right, top, height }: DOMRect, fontPx: number): Box {
  const baseline = top + 0.8 * height;
  return { left, right, top: baseline - 0.74 * fontPx, bottom: baseline + 0.12 * fontPx };
}

/** Without the spaces at the ends of lines, which hang over the edge where white space is preserved. */
function linesOf(node: Text, parent: Element): DOMRect[] {
  const pieces = getComputedStyle(parent).whiteSpace === 'pre-wrap' ? /\S+/g : /\S(?:.*\S)?/gs;
  const range = new Range();
  return [...node.data.matchAll(pieces)].flatMap(({ 0: piece, index }) => {
    range.setStart(node, index);
    range.setEnd(node, index + piece.length);
    return [...range.getClientRects()];
  });
}

function blockOf(element: Element): Element {
  const { display } = getComputedStyle(element);
  const isInSentence = display === 'inline-block' && element.previousSibling instanceof Text;
  const isInline = isInSentence || (display === 'inline' && !(element instanceof SVGTextElement));
  return isInline && element.parentElement ? blockOf(element.parentElement) : element;
}

interface Piece {
  readonly element: Element;
  readonly name: string;
  readonly lines: readonly DOMRect[];
}

/** A field has no text node. Its placeholder must fit, while its value may scroll. */
function fieldText(element: HTMLInputElement | HTMLSelectElement): Piece {
  const style = getComputedStyle(element);
  const name =
    element instanceof HTMLInputElement
      ? element.value || element.placeholder
      : (element.selectedOptions[0]?.text ?? '');
  const pen = new OffscreenCanvas(1, 1).getContext('2d');
  if (pen) pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  const { left, top, width, height } = element.getBoundingClientRect();
  const padding = parseFloat(style.paddingLeft);
  const fontPx = parseFloat(style.fontSize);
  const length = Math.min(pen?.measureText(name).width ?? 0, element.value ? width - padding : Infinity);
  return { element, name, lines: [new DOMRect(left + padding, top + (height - fontPx) / 2, length, fontPx)] };
}

const FIELDS = 'select, input:not([type="radio"], [type="checkbox"], [type="range"], [type="file"])';

function* piecesOf(marks: Landmarks): Generator<Piece> {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    const element = node.parentElement;
    if (element && node.data.trim() && isSeen(element, marks) && alphaOf(getComputedStyle(element).color) > 0)
      yield { element, name: nameOf(blockOf(element)), lines: linesOf(node, element) };
  }
  for (const field of document.querySelectorAll<HTMLInputElement | HTMLSelectElement>(FIELDS))
    if (isSeen(field, marks)) yield fieldText(field);
}

/** Hit tests tell what is painted over what, but they skip elements that take no clicks. */
function withAllHittable<T>(measure: () => T): T {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  const inert = document.querySelectorAll('[inert]');
  document.adoptedStyleSheets.push(sheet);
  for (const element of inert) element.toggleAttribute('inert', false);
  const result = measure();
  for (const element of inert) element.toggleAttribute('inert', true);
  document.adoptedStyleSheets.pop();
  return result;
}

/** Each headline with its picture. Sequence is left out: it has a named lane for each node that takes part. */
const headlinesIn = (marks: Landmarks) =>
  [...document.querySelectorAll<HTMLElement>('[data-subject]')].flatMap((headline) => {
    const stage = headline.closest(marks.world)?.querySelector('.stage .hs-stage');
    return stage?.checkVisibility() ? { headline, stage } : [];
  });

/** Whether the element has a size. A path of one dot has none, but its round line cap is painted. */
function hasExtent(element: Element): boolean {
  const { width, height } = element.getBoundingClientRect();
  return width + height > 0 || (element.matches('.hs-requests') && Boolean(element.getAttribute('d')));
}

/** An SVG group counts as visible even if all that it contains is hidden. */
const isPainted = (element: Element): boolean =>
  element instanceof SVGGElement
    ? [...element.children].some(isPainted)
    : element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && hasExtent(element);

const missingSigns = (marks: Landmarks): string[] =>
  headlinesIn(marks).flatMap(({ headline, stage }) =>
    signsOf(headline, stage).flatMap(([name, selector]) =>
      [...stage.querySelectorAll(selector)].some(isPainted) ? [] : name,
    ),
  );

/** The first nodes of each headline's subject. */
function subjectsIn(
  marks: Landmarks,
  pieces: readonly Piece[],
  itemOf: (node: Element) => Item,
): SubjectItem[] {
  return headlinesIn(marks).flatMap(({ headline, stage }) => {
    return (headline.dataset['subject']?.match(/\S+/g) ?? []).slice(0, ALWAYS_LABELLED_COUNT).map((name) => {
      const node = stage.querySelector(`[data-node="${name}"]`);
      const label = stage.querySelector(`[data-label="${name}"], [data-label-of~="${name}"]`);
      const body = node?.querySelector('.hs-body');
      return {
        name,
        node: body ? itemOf(body) : null,
        isLabelled: pieces.some(({ element }) => label?.contains(element)),
      };
    });
  });
}

export function collect(marks: Landmarks): Geometry {
  const surfaces = surfacesOf(marks);
  const pieces = [...piecesOf(marks)];
  const blocks = pieces.map(({ element }) => blockOf(element));
  const itemOf = (element: Element, name: string, boxes: readonly Box[]): Item => {
    const clips = clipsOf(element, marks);
    const shown = boxes.map((box) => clips.reduce(clipped, box));
    const above = surfaces
      .filter(({ isClear }) => !isClear || element.closest(marks.picture))
      .filter((surface) => shown.some((box) => isAbove(surface, element, box)));
    return { name, boxes, clips, covers: above.map((surface) => coverOf(surface, element, marks)) };
  };
  const measured = pieces
    .map(({ element, name, lines }) => {
      const fontPx = parseFloat(getComputedStyle(element).fontSize) * scaleOf(element);
      return { element, name, fontPx, boxes: lines.map((line) => inkOf(line, fontPx)).filter(hasArea) };
    })
    .filter(({ boxes }) => boxes.length > 0);
  const textOf = ({ element, name, fontPx, boxes }: (typeof measured)[number]): TextItem => ({
    ...itemOf(element, name, boxes),
    block: blocks.indexOf(blockOf(element)),
    fontPx,
    isInPicture: element.closest(marks.picture) !== null,
  });
  return withAllHittable(() => ({
    texts: measured.map(textOf),
    needed: rendered(marks.needed).map((element) => itemOf(element, nameOf(element), [boxOf(element)])),
    picture: pictureBox(marks),
    extents: rendered('.hs-stage').flatMap(extentOf),
    drawings: rendered('.hs-stage').map(drawingOf),
    contents: rendered('.hs-stage').map((stage) => contentsOf(stage, measured)),
    missing: missingSigns(marks),
    subjects: subjectsIn(marks, pieces, (node) => itemOf(node, '', [boxOf(node)])),
  }));
}
