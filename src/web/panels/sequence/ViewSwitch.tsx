// The control that chooses the view of a run: a segmented switch where there is room, and a select elsewhere.
import { useRef } from 'react';
import { controls, useStore } from '../../store/index.ts';
import { shownView, usualView } from '../../store/stage/views.ts';
import { useWords } from '../../ui/words.tsx';
import { stageViewNames } from '../../../runs/urls/query.ts';

function useViews() {
  const shown = useStore(shownView);
  const usual = useStore(usualView);
  const hasSlots = useStore(({ run }) => (run?.config.deployment ?? 'cluster') === 'cluster');
  const hasRing = hasSlots || shown === 'ring';
  const offered = ([...stageViewNames, 'sequence'] as const).filter((view) => view !== 'ring' || hasRing);
  const show = (view: typeof shown = usual) => controls.showView(view === usual ? null : view);
  return { shown, offered, show };
}

/**
 * A select of the available views. After a choice by pointer it gives up the focus, or Space and a clicker's
 * keys would change the selection.
 */
export function ViewSelect() {
  const isPointed = useRef(false);
  const { views } = useWords().labels;
  const { shown, offered, show } = useViews();
  return (
    <select
      className="view-list"
      aria-label={views.name}
      value={shown}
      onPointerDown={() => (isPointed.current = true)}
      onKeyDown={() => (isPointed.current = false)}
      onChange={({ target }) => {
        show(offered[target.selectedIndex]);
        if (isPointed.current) target.blur();
      }}
    >
      {offered.map((view) => (
        <option key={view} value={view}>
          {views[view]}
        </option>
      ))}
    </select>
  );
}

export function ViewSwitch() {
  const { views } = useWords().labels;
  const { shown, offered, show } = useViews();
  return (
    <div className="view-switch">
      <div className="segmented" role="group" aria-label={views.name}>
        {offered.map((view) => (
          <button key={view} type="button" aria-pressed={view === shown} onClick={() => show(view)}>
            {views[view]}
          </button>
        ))}
      </div>
      <ViewSelect />
    </div>
  );
}
