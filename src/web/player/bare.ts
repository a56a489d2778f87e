// What a bare figure takes from the page around it: its colours, and its height before anything has loaded.
// Boundary: reads attributes and styles only.
import { paperAt } from './scheme';

/** px. Pictures have the same figures: `bareHeight` of each view. */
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
/** Without `only`, Flow gets room for so many servers. */
const USUAL_ROWS = 3;

export const isOn = (element: Element, flag: string): boolean =>
  !/^(?:no|false|off|0)$/i.test(element.getAttribute(flag) ?? 'no');

export const isBare = (element: Element): boolean => isOn(element, 'bare');

function stageHeight(element: Element): number {
  if (element.getAttribute('view') !== 'flow') return heights.ringOrShards;
  const names = element.getAttribute('only')?.match(/[^\s,]+/g);
  const servers = names?.filter((name) => !/^s\d+$/.test(name)).length ?? USUAL_ROWS;
  const sentinels = names && names.length > servers ? heights.sentinels : 0;
  return heights.margin + heights.row * Math.max(2, servers) + sentinels; // a single server has its disk
}

/** That of the picture inside, if it names one. Otherwise it follows from the attributes. */
export function heightOf(element: Element): number {
  if (!isBare(element)) return heights.boxed;
  const drawn = Number(element.querySelector('img')?.getAttribute('height'));
  const headline = element.getAttribute('headline') === 'none' ? 0 : heights.headline;
  const bar = (element.getAttribute('controls') ?? 'none') === 'none' ? 0 : heights.bar;
  const traffic = isOn(element, 'traffic') ? heights.traffic : 0;
  return (drawn || stageHeight(element) + headline) + traffic + bar;
}

/** As parameters for the frame. An author's `theme` has colours of its own. */
export function coloursOf(element: Element, probe: Element): string[][] {
  const box = element.closest<HTMLElement>('.hashslot-steps') ?? element.closest<HTMLElement>('div.hashslot');
  const isTaken = isBare(element) && !element.hasAttribute('theme');
  if (!box && !isTaken) return [];
  const paper = paperAt(element, probe);
  box?.style.setProperty('--hashslot-paper', paper);
  return isTaken
    ? [
        ['paper', paper],
        ['ink', getComputedStyle(element).color],
      ]
    : [];
}
