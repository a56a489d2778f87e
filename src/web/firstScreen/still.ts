// Prerenders the stage of a first screen as SVG, with the same code as the live scene.
// Boundary: the page's style sheets give it its colours.
import { watch } from '../../export/figure/watch';
import type { Moment } from '../../export/figure/watch';
import { carryOut } from '../../export/figure/work';
import { escapeHtml } from '../../runs/share/escapeHtml';
import type { StageInput } from '../../scene/diagram/stage';
import { createStaging } from '../../scene/stage/staging';
import { roughly } from '../../scene/diagram/type';
import type { SheetElement } from '../../scene/draw/sheet';
import { drawSheet } from '../../scene/stage/still';
import type { Row, Size } from './rows';
import { viewSwitchBox } from './viewSwitchBox';

export function momentOf(row: Row): Moment {
  const run = row.run();
  return carryOut(watch(run, null).momentAt(run.at));
}

/**
 * Serializes an SVG element without roles and ARIA names, so that tests and screen readers wait for the live
 * nodes. The layers with the keys and the client button are left out too.
 */
function markup({ name, attributes, children, textContent }: SheetElement): string {
  if (/^hs-layer-(?:keys|client-button)$/.test(attributes.get('class') ?? '')) return '';
  const inside = escapeHtml(textContent) + children.map(markup).join('');
  if (name === 'g' && inside === '') return '';
  const kept = [...attributes].filter(
    ([key]) => !/^(?:role|tabindex|aria-.*|data-(?:node|role|slots|claims))$/.test(key),
  );
  const written = kept.map(
    ([key, value]) =>
      ` ${key}="${escapeHtml(value).replaceAll(/(\.\d)\d+(?=[^\d]|$)/g, key === 'd' ? '$1' : '$&')}"`,
  );
  return `<${name}${written.join('')}>${inside}</${name}>`;
}

export function stillOf({ view }: Row, input: StageInput, size: Size) {
  const { root, scene } = drawSheet(createStaging(size, roughly, view), {
    ...input,
    viewSwitch: viewSwitchBox,
  });
  const inside = root.children.map(markup).join('');
  return { scene, svg: `<svg viewBox="0 0 ${size.width} ${size.height}" aria-hidden="true">${inside}</svg>` };
}
