// Renders the controls that change the world from the stage, as far as they are allowed: the "+" button,
// dragging slots and replicas, and drawing a cut. Present has only the cut here, since its bar has a "+".
import { CutLine } from './CutLine';
import { toggleAddMenu } from '../../store/menu';
import { addButtonOn } from '../../../scene/diagram/layout';
import type { Layout } from '../../../scene/diagram/layout';
import { defaultPanelOf, useStore } from '../../store';
import { useWords } from '../../ui/words';
import { focusNextSteps } from '../../ui/focus';
import { performAndFocus } from '../act/performOffer';
import { DragOverlay } from './DragOverlay';

function AddServerButton({ layout, hasMenus }: Omit<Props, 'acts'>) {
  const { add } = useWords().gestures;
  const { x, y } = addButtonOn(layout);
  return (
    <button
      type="button"
      className="add-server"
      style={{ left: x, top: y }}
      aria-label={add}
      title={add}
      aria-haspopup={hasMenus ? 'menu' : undefined}
      onClick={hasMenus ? toggleAddMenu : () => performAndFocus([{ type: 'add' }], focusNextSteps)}
    >
      <svg viewBox="0 0 32 32" aria-hidden="true">
        <circle cx="16" cy="16" r="15.5" />
        <path d="M10 16h12M16 10v12" />
      </svg>
    </button>
  );
}

interface Props {
  readonly layout: Layout;
  /** Whether the stage has menus. Then "+" asks what to add, and a drag across empty space draws a cut. */
  readonly hasMenus?: boolean;
  /** What the user may do: anything (true), nothing (false), or the actions in these transcript lines. */
  readonly acts: boolean | readonly string[];
}

export function StageEditControls({ layout, acts, hasMenus = false }: Props) {
  const presenting = useStore((state) => state.presenting);
  const isInLesson = useStore(({ opened }) => defaultPanelOf(opened?.world) === 'lesson'); // its steps name their servers
  if (acts === false) return null;
  if (presenting) return hasMenus && <CutLine layout={layout} />;
  if (acts !== true) return acts.some((line) => line.trim() === 'add') && <AddServerButton layout={layout} />;
  return (
    <>
      <DragOverlay layout={layout} />
      {hasMenus && <CutLine layout={layout} />}
      {!isInLesson && <AddServerButton layout={layout} hasMenus={hasMenus} />}
    </>
  );
}
