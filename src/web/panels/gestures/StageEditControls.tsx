// Renders the controls that change the world from the stage, as far as they are allowed: dragging slots and
// replicas, drawing a cut, and in a figure the "+" button. The playground has its "+" below the stage.
import { Plus } from 'lucide-react';
import { CutLine } from './CutLine.tsx';
import { addButtonOn } from '../../../scene/diagram/layout.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { useStore } from '../../store/index.ts';
import { useWords } from '../../ui/words.tsx';
import { focusNextSteps } from '../../ui/keyboard/focus.ts';
import { performAndFocus } from '../act/performOffer.ts';
import { DragOverlay } from './DragOverlay.tsx';

function AddServerButton({ layout }: Pick<Props, 'layout'>) {
  const { add } = useWords().gestures;
  const { x, y } = addButtonOn(layout);
  return (
    <button
      type="button"
      className="add-server"
      style={{ left: x, top: y }}
      aria-label={add}
      title={add}
      onClick={() => performAndFocus([{ type: 'add' }], focusNextSteps)}
    >
      <Plus />
    </button>
  );
}

interface Props {
  readonly layout: Layout;
  /** Whether the stage has menus. Then a drag across empty space draws a cut. */
  readonly hasMenus?: boolean;
  readonly isFigure: boolean;
  /** What the user may do: anything (true), nothing (false), or the actions in these transcript lines. */
  readonly acts: boolean | readonly string[];
}

export function StageEditControls({ layout, acts, isFigure, hasMenus = false }: Props) {
  const presenting = useStore((state) => state.presenting);
  if (acts === false) return null;
  if (presenting) return hasMenus && <CutLine layout={layout} />;
  if (acts !== true) return acts.some((line) => line.trim() === 'add') && <AddServerButton layout={layout} />;
  return (
    <>
      <DragOverlay layout={layout} />
      {hasMenus && <CutLine layout={layout} />}
      {isFigure && <AddServerButton layout={layout} />}
    </>
  );
}
