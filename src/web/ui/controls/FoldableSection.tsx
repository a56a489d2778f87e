// A collapsible section of a panel. The settings remember whether it is open. Its content is not rendered
// while it is collapsed, so it sends no queries.
import { useId } from 'react';
import type { ReactNode } from 'react';
import { controls, useStore } from '../../store/index.ts';

interface Props {
  /** The key under which the settings remember whether the section is open. */
  readonly id: string;
  readonly name: ReactNode;
  /** Whether the section is open before the user has ever toggled it. */
  readonly open?: boolean;
  readonly children: () => ReactNode;
}

export function FoldableSection({ id, name, open = false, children }: Props) {
  const panels = useStore((state) => state.settings.panels);
  const isOpen = panels[id] ?? open;
  const contentId = useId();
  return (
    <section className="fold" data-fold={id}>
      <h3>
        <button
          type="button"
          aria-expanded={isOpen}
          aria-controls={contentId}
          onClick={() => controls.changeSettings({ panels: { ...panels, [id]: !isOpen } })}
        >
          {name}
        </button>
      </h3>
      <div id={contentId} hidden={!isOpen}>
        {isOpen && children()}
      </div>
    </section>
  );
}
