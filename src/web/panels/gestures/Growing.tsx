// The "+" and the drags of the stage, where they are allowed. A slide has no drags, and a "+" of its own.
import { addButtonOn } from '../../../scene/diagram/layout';
import type { Layout } from '../../../scene/diagram/layout';
import { homeOf, useStore } from '../../store';
import { useWords } from '../../ui/words';
import { focusNextSteps } from '../../ui/focus';
import { takeStep } from '../act/carryOut';
import { Gestures } from './Gestures';

function AddServer({ layout }: { readonly layout: Layout }) {
  const { add } = useWords().gestures;
  const { x, y } = addButtonOn(layout);
  return (
    <button
      type="button"
      className="add-server"
      style={{ left: x, top: y }}
      aria-label={add}
      title={add}
      onClick={() => takeStep([{ type: 'add' }], focusNextSteps)}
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
  /** What people may do: anything, nothing, or some lines of a transcript. */
  readonly acts: boolean | readonly string[];
}

export function Growing({ layout, acts }: Props) {
  const presenting = useStore((state) => state.presenting);
  const isInLesson = useStore(({ opened }) => homeOf(opened?.world) === 'lesson'); // its steps name their servers
  if (presenting || acts === false) return null;
  if (acts !== true) return acts.some((line) => line.trim() === 'add') && <AddServer layout={layout} />;
  return (
    <>
      <Gestures layout={layout} />
      {!isInLesson && <AddServer layout={layout} />}
    </>
  );
}
