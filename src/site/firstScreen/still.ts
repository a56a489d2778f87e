// Prerenders the stage of a first screen as SVG, with the same code as the live scene.
// Boundary: the page's style sheets give it its colours.
import { watch } from '../../figures/picture/watch.ts';
import type { Moment } from '../../figures/picture/watch.ts';
import { carryOut } from '../../figures/picture/work.ts';
import { escapeHtml } from '../../runs/escapeHtml.ts';
import type { StageInput } from '../../scene/diagram/input.ts';
import { createStageState } from '../../scene/stage/stageState.ts';
import { estimateTextWidth } from '../../scene/diagram/fontSizes.ts';
import type { VirtualSvgElement } from '../../scene/draw/virtualSvg.ts';
import { drawVirtualSvg } from '../../scene/stage/still.ts';
import type { FirstScreenSpec, Size } from './screens.ts';

export function momentOfScreen(row: FirstScreenSpec): Moment {
  const run = row.run();
  return carryOut(watch(run, null).momentAt(run.at));
}

/** Shortens a path's numbers to one decimal. Its dots, which are lines of no length, get whole pixels. */
const shortPath = (path: string): string =>
  path.endsWith('h0')
    ? path.replaceAll(/\d+\.\d+/g, (number) => Number(number).toFixed(0))
    : path.replaceAll(/(\.\d)\d+/g, '$1');

/**
 * Serializes an SVG element without roles and ARIA names, so that tests and screen readers wait for the live
 * nodes. The layers with the keys and the client button are left out too.
 */
function serializeElement({ name, attributes, children, textContent }: VirtualSvgElement): string {
  if (/^hs-layer-(?:keys|client-button)$/.test(attributes.get('class') ?? '')) return '';
  const inside = escapeHtml(textContent) + children.map(serializeElement).join('');
  if (name === 'g' && inside === '') return '';
  const kept = [...attributes].filter(
    ([key]) => !/^(?:role|tabindex|aria-.*|data-(?:node|role|slots|claims))$/.test(key),
  );
  const written = kept.map(
    ([key, value]) => ` ${key}="${escapeHtml(key === 'd' ? shortPath(value) : value)}"`,
  );
  return `<${name}${written.join('')}>${inside}</${name}>`;
}

export function renderScreenStill({ view }: FirstScreenSpec, input: StageInput, size: Size) {
  const { root, scene } = drawVirtualSvg(createStageState(size, estimateTextWidth, view), input);
  const inside = root.children.map(serializeElement).join('');
  return { scene, svg: `<svg viewBox="0 0 ${size.width} ${size.height}" aria-hidden="true">${inside}</svg>` };
}
