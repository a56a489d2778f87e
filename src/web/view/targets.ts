// Invisible buttons over the keys, disks and zones of a picture, and one for its background.
import { select } from 'd3';
import { toBytes } from '../../runs/transcript/bytes';
import type { Scene } from '../../scene/diagram/shapes';
import type { StageInput } from '../../scene/diagram/stage';
import type { HitTarget } from '../../scene/diagram/targets';
import { grown } from '../../scene/diagram/geometry';
import { rectOf, setAll } from '../../scene/draw/brush';
import type { Target } from '../../story/state/targets';

/** `own` are those that the view lists. */
export function drawTargets(
  picture: SVGSVGElement,
  own: readonly HitTarget[],
  { chips, layout, key }: Scene & Pick<StageInput, 'key'>,
  titleOf: (target: HitTarget) => string,
): void {
  const name = key?.name;
  const all: HitTarget[] = [
    ...own,
    ...(name === undefined ? [] : chips.map(({ box }) => ({ kind: 'key', name, box }) as const)),
    { kind: 'world', name: '', box: { left: 5, top: 5, right: layout.width - 5, bottom: layout.height - 5 } },
  ];
  select(picture)
    .selectAll<SVGRectElement, HitTarget>('rect.hs-target')
    .data(all)
    .join((enter) =>
      enter.append('rect').attr('class', 'hs-target').attr('role', 'button').attr('tabindex', -1),
    )
    .each(function place(target) {
      setAll(this, {
        'data-target': target.kind,
        'aria-label': titleOf(target),
        ...rectOf(grown(target.box, 2), 6),
      });
    });
}

/** On the ring, a key may also be a word in its master's label. */
export function targetAt(element: Element): Target | null {
  if (element.matches('.hs-target')) return select<Element, HitTarget>(element).datum();
  const key = element.closest('[data-key]')?.getAttribute('data-key');
  return key ? { kind: 'key', name: toBytes(key) } : null;
}
