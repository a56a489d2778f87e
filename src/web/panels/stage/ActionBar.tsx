// The one place to act, below the picture: "+", the faults of the whole world, the key field and the main
// button, with the answer above them.
import { Plus, Zap } from 'lucide-react';
import { flushSync } from 'react-dom';
import { toggleAddMenu, toggleWorldMenu } from '../../store/page/menu.ts';
import { useHasGuide } from '../../store/page/settingsTab.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { ErrorBoundary } from '../../ui/loading/lazyComponent.tsx';
import { useWords } from '../../ui/words.tsx';
import { Answer } from '../key/Answer.tsx';
import { ClosedFieldCountdown } from '../key/FieldWaits.tsx';
import { FindingField } from '../find/FindingField.tsx';
import { MainAction } from '../story/Guide.tsx';
import { useHasKeyField } from './availableControls.ts';

/** The state of a phone's field, which has room only in place of the buttons. */
export interface FieldToggle {
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

function MenuButtons() {
  const { gestures, menus } = useWords();
  return (
    <>
      <IconButton
        icon={Plus}
        name={gestures.add}
        className="add-server"
        aria-haspopup="menu"
        onClick={toggleAddMenu}
      />
      <IconButton
        icon={Zap}
        name={menus.toWorld}
        className="world-button"
        aria-haspopup="menu"
        onClick={toggleWorldMenu}
      />
    </>
  );
}

function TypeButton({ isOpen, setOpen }: FieldToggle) {
  const { field } = useWords().key;
  function toggle(): void {
    flushSync(() => setOpen(!isOpen)); // a phone shows its keyboard only for a focus within the tap
    document.querySelector<HTMLElement>('.action-bar input')?.focus({ preventScroll: true });
  }
  return (
    <button type="button" className="large type-button" onClick={toggle}>
      {isOpen ? field.close : field.open}
      {!isOpen && <ClosedFieldCountdown />}
    </button>
  );
}

/** Without `toggle`, the field and the buttons are shown together. */
export function ActionBar({ toggle }: { readonly toggle?: FieldToggle }) {
  const hasKeyField = useHasKeyField();
  const hasField = hasKeyField && (toggle?.isOpen ?? true);
  const hasButtons = useHasGuide() && !(toggle && hasField);
  return (
    <ErrorBoundary>
      <Answer />
      <div className="action-bar">
        {hasButtons && <MenuButtons />}
        {hasField && <FindingField />}
        {toggle && hasKeyField && <TypeButton {...toggle} />}
        {hasButtons && <MainAction />}
      </div>
    </ErrorBoundary>
  );
}
