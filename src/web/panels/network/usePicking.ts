// Choosing on the stage: adds a layer above it while a tool is active, and returns what was chosen.
import { useCallback, useEffect, useRef, useState } from 'react';
import { isClientName, isTrafficName } from '../../../engine/names';
import { createPicking } from '../../view/picking';
import type { PickTool, Picking } from '../../view/picking';
import { isOpenedByHand } from '../../ui/focus';
import { useEscape } from '../../ui/useEscape';
import { filled, turned } from './cuts';
import type { Sides } from './cuts';

const MARK_EVERY_MS = 500; // nodes move while time passes

/** The stage of the page's own world. */
const stageElement = (): HTMLElement | null => document.querySelector<HTMLElement>('.stage-frame .stage');

const isClient = (name: string): boolean => isClientName(name) || isTrafficName(name);

interface Choosing {
  readonly sides: Sides;
  readonly names: readonly string[];
  /** The side to which a choice is added. */
  readonly onto: 'a' | 'b';
  readonly choose: (sides: Sides) => void;
}

/** If a person opens the tool, the layer is active at once. If the page opens with the tool, the stage stays free. */
export function usePicking(choosing: Choosing) {
  const { sides } = choosing;
  const [tool, setTool] = useState<PickTool | null>(() => (isOpenedByHand() ? 'lasso' : null));
  const latest = useRef(choosing);
  const picking = useRef<Picking | null>(null);
  useEffect(() => {
    latest.current = choosing;
    picking.current?.mark(sides);
  });
  useEffect(() => {
    const stage = stageElement();
    if (!tool || !stage) return;
    const layer = createPicking(stage, {
      tool,
      middle: () => latest.current.names.filter(isClient),
      onPick(picked, isClick) {
        const { sides: now, onto, choose } = latest.current;
        if (picked.length > 0) choose(filled(now, onto, isClick ? turned(now[onto], picked) : picked));
      },
    });
    picking.current = layer;
    layer.mark(latest.current.sides);
    const again = setInterval(() => layer.mark(latest.current.sides), MARK_EVERY_MS);
    return () => {
      clearInterval(again);
      picking.current = null;
      layer.destroy();
    };
  }, [tool]);
  const letGo = useCallback(() => setTool(null), []);
  useEscape(tool ? letGo : null);
  return { tool, setTool };
}
