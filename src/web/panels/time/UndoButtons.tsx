// Undo and Start again in the time bar. Each keeps its room while it is not possible, so that nothing shifts.
import { RotateCcw, Undo2 } from 'lucide-react';
import { controls, useStore } from '../../store/index.ts';
import { useHasGuide } from '../../store/page/settingsTab.ts';
import { useReplayedMitigation } from '../../store/runs/openRuns.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { useIsServed } from '../../ui/run/runStatus.ts';
import { useWords } from '../../ui/words.tsx';
import { actionText, filterUserActions } from './actionText.ts';
import { useBarSize } from './barSize.ts';

/** Tells what Undo would take back, and which of the two buttons the bar shows. The time menu has the others. */
export function useUndoButtons() {
  const words = useWords();
  const undo = useStore(({ branches }) => branches.undo);
  const setting = useStore(controls.settingToUndo);
  const hasOwn = useStore(({ branches, strip }) => filterUserActions(branches, strip.actions).length > 0);
  const hasGuide = useHasGuide();
  const isServed = useIsServed();
  const isReplaying = useReplayedMitigation() !== null;
  const hasRoom = useBarSize() !== 'small';
  const hasUndo = hasRoom && (hasOwn || setting !== undefined) && hasGuide && !isServed && !isReplaying;
  return {
    undone: setting ? words.menus.settings.names[setting.name] : undo && actionText(words, undo.action),
    hasUndo,
    hasRestart: hasUndo && hasOwn,
  };
}

/** The pressed button may disappear, so the stage gets the focus. */
const thenFocusStage = (press: () => void) => () => {
  press();
  focusStage();
};

export function UndoButtons() {
  const { time } = useWords();
  const { undone, hasUndo, hasRestart } = useUndoButtons();
  return (
    <div className="undo-buttons">
      {hasUndo && undone !== null && (
        <IconButton
          icon={Undo2}
          name={time.undo}
          title={`${time.undo}: ${undone}`}
          onClick={thenFocusStage(controls.undo)}
        />
      )}
      {hasRestart && (
        <IconButton
          icon={RotateCcw}
          className="restart"
          name={time.restart}
          onClick={thenFocusStage(controls.startOver)}
        />
      )}
    </div>
  );
}
