// Computes the height of a figure before it has loaded, and the colours that a `bare` figure inherits from
// the host page.
// Boundary: uses only attributes and styles.
import { findBackgroundColour } from './colourScheme.ts';

/**
 * The heights of a figure's sections, in px. Exported pictures use the same values: see `bareHeight` of each
 * view.
 */
const heights = {
  boxed: 560,
  ringOrShards: 380,
  margin: 30,
  row: 90,
  sentinels: 60,
  headline: 46,
  traffic: 56,
  bar: 56,
} as const;
/** The number of servers for which the Flow view reserves room if the `only` attribute is not set. */
const DEFAULT_FLOW_ROWS = 3;

/** Whether an attribute is present and not `no`, `false`, `off` or `0`. */
export const isFlagOn = (element: Element, flag: string): boolean =>
  !/^(?:no|false|off|0)$/i.test(element.getAttribute(flag) ?? 'no');

export const isBare = (element: Element): boolean => isFlagOn(element, 'bare');

function stageHeight(element: Element): number {
  if (element.getAttribute('view') !== 'flow') return heights.ringOrShards;
  const names = element.getAttribute('only')?.match(/[^\s,]+/g);
  const servers = names?.filter((name) => !/^s\d+$/.test(name)).length ?? DEFAULT_FLOW_ROWS;
  const sentinels = names && names.length > servers ? heights.sentinels : 0;
  return heights.margin + heights.row * Math.max(2, servers) + sentinels; // a single server has its disk
}

/**
 * Returns the element's height in px. It is fixed unless the figure is `bare`. A bare figure's height is
 * based on the `height` of the <img> inside it, if any, or else computed from the element's attributes.
 */
export function figureHeightOf(element: Element): number {
  if (!isBare(element)) return heights.boxed;
  const pictureHeight = Number(element.querySelector('img')?.getAttribute('height'));
  const headline = element.getAttribute('headline') === 'none' ? 0 : heights.headline;
  const bar = (element.getAttribute('controls') ?? 'none') === 'none' ? 0 : heights.bar;
  const traffic = isFlagOn(element, 'traffic') ? heights.traffic : 0;
  return (pictureHeight || stageHeight(element) + headline) + traffic + bar;
}

/**
 * Returns the host page's colours as URL parameters for a bare figure, and none if the author has set
 * `theme`. It also sets `--hashslot-paper` on the figure's wrapper.
 */
export function inheritHostColours(element: Element, probe: Element): string[][] {
  const wrapper =
    element.closest<HTMLElement>('.hashslot-steps') ?? element.closest<HTMLElement>('div.hashslot');
  const inheritsColours = isBare(element) && !element.hasAttribute('theme');
  if (!wrapper && !inheritsColours) return [];
  const paper = findBackgroundColour(element, probe);
  wrapper?.style.setProperty('--hashslot-paper', paper);
  return inheritsColours
    ? [
        ['paper', paper],
        ['ink', getComputedStyle(element).color],
      ]
    : [];
}
