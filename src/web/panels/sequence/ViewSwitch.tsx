// Chooses between the ring, Flow and the sequence diagram.
import { flushSync } from 'react-dom';
import { controls, useStore } from '../../store';
import type { State } from '../../store';
import { shownView, usualView } from '../../store/views';
import { useWords } from '../../ui/words';
import { stageViewNames } from '../../../runs/share/query';

/** A narrow scene shows only the other views' buttons, the first of which then takes the focus. */
function show(view: State['view'], button: HTMLElement): void {
  const group = button.parentElement;
  flushSync(() => controls.showView(view));
  if (button.offsetParent === null) group?.querySelector<HTMLElement>('[aria-pressed="false"]')?.focus();
}

export function ViewSwitch() {
  const { views } = useWords().sequence;
  const [shown, usual] = [useStore(shownView), useStore(usualView)];
  const offered = ([...stageViewNames, 'sequence'] as const).filter(
    (view) => view !== 'ring' || view === usual || view === shown,
  );
  return (
    <div className="view-switch" role="group" aria-label={views.name} data-views={offered.length}>
      {offered.map((view) => (
        <button
          key={view}
          type="button"
          aria-pressed={view === shown}
          onClick={(event) => show(view === usual ? null : view, event.currentTarget)}
        >
          {views[view]}
        </button>
      ))}
    </div>
  );
}
