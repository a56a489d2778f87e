// A folded part of a panel. The page remembers which ones are open. A folded part asks the run nothing.
import { useId } from 'react';
import type { ReactNode } from 'react';
import { controls, useStore } from '../store';

interface Props {
  /** The name under which the page remembers it. */
  readonly id: string;
  readonly name: ReactNode;
  /** Open until a person folds it. */
  readonly open?: boolean;
  readonly children: () => ReactNode;
}

export function Fold({ id, name, open = false, children }: Props) {
  const panels = useStore((state) => state.settings.panels);
  const isOpen = panels[id] ?? open;
  const part = useId();
  return (
    <section className="fold" data-fold={id}>
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          aria-controls={part}
          onClick={() => controls.set({ panels: { ...panels, [id]: !isOpen } })}
        >
          {name}
        </button>
      </h3>
      <div id={part} hidden={!isOpen}>
        {isOpen && children()}
      </div>
    </section>
  );
}
