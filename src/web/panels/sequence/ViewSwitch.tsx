// Chooses between the ring and the sequence diagram.
import { flushSync } from 'react-dom';
import { controls, useStore } from '../../store';
import type { State } from '../../store';
import { useWords } from '../../ui/words';

/** A narrow scene shows only the other view's button, which then takes the focus. */
function show(view: State['view'], button: HTMLElement): void {
  const other = button.nextElementSibling ?? button.previousElementSibling;
  flushSync(() => controls.showView(view));
  if (button.offsetParent === null && other instanceof HTMLElement) other.focus();
}

export function ViewSwitch() {
  const { views } = useWords().sequence;
  const shown = useStore(({ view }) => view);
  return (
    <div className="view-switch" role="group" aria-label={views.name}>
      {(['ring', 'sequence'] as const).map((view) => (
        <button
          key={view}
          type="button"
          aria-pressed={view === shown}
          onClick={(event) => show(view, event.currentTarget)}
        >
          {views[view]}
        </button>
      ))}
    </div>
  );
}
