// The controls of Present mode. Above the picture: the topic's question, which opens the catalogue, the add
// menu and the view list. Below it, beside the timeline: the totals, or the key field, and the large button.
import { Plus } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { importLessonPage } from '../../../lessons/page/lazy.ts';
import { controls, defaultPanelOf, useStore } from '../../store/index.ts';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { RunVersion } from '../../ui/controls/RunVersion.tsx';
import { useIsServedRunOver } from '../../ui/run/runStatus.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { focusStage } from '../../ui/keyboard/focus.ts';
import { useWords } from '../../ui/words.tsx';
import { toggleAddMenu } from '../../store/page/menu.ts';
import { CatalogueButton } from '../../ui/controls/CatalogueButton.tsx';
import { ClosedFieldCountdown } from '../key/FieldWaits.tsx';
import { Answer } from '../key/Answer.tsx';
import { KeyField } from '../key/KeyField.tsx';
import { ViewSelect } from '../sequence/ViewSwitch.tsx';
import { NextButton } from './NextButton.tsx';
import { Totals } from './Totals.tsx';

const BackToLesson = lazyComponent(() => importLessonPage().then((module) => module.BackToLesson), null);

const focusField = (row: HTMLElement | null): void => row?.querySelector('input')?.focus();

/**
 * Returns the state and setter for whether the key field is open. Opening another scenario closes the field
 * and stops following its key.
 */
function useKeyField() {
  const [isTyping, setTyping] = useState(false);
  useEffect(
    () =>
      useStore.subscribe(({ opened }, before) => {
        if (!before.opened || opened?.world.config === before.opened.world.config) return;
        setTyping(false);
        controls.followKey(null);
      }),
    [],
  );
  return [isTyping, setTyping] as const;
}

function AddButton() {
  const { add } = useWords().gestures;
  return <IconButton icon={Plus} name={add} aria-haspopup="menu" onClick={toggleAddMenu} />;
}

export function PresentBar() {
  const { labels } = useWords();
  const isOfLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const isOver = useIsServedRunOver();
  const mayAct = useStore(
    ({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && !verdict && !isOver,
  );
  const [isTyping, setTyping] = useKeyField();
  const keyButton = useRef<HTMLButtonElement>(null);
  const closeField = ({ key }: KeyboardEvent): void => {
    if (key !== 'Escape') return;
    setTyping(false);
    keyButton.current?.focus();
  };
  // A clicker cannot move the focus, and the field or the view list would take its key that blanks the screen.
  const releaseKeyboard = (): void => {
    if (document.activeElement?.closest('.present-key, .present-tools')) focusStage();
    setTyping(false);
  };
  return (
    <>
      <div className="present-head">
        {isOfLesson ? <BackToLesson /> : <CatalogueButton className="present-question" />}
        <RunVersion />
        {mayAct && (
          <div className="present-tools">
            <button
              ref={keyButton}
              type="button"
              className="quiet"
              aria-expanded={isTyping}
              onClick={() => setTyping(!isTyping)}
            >
              {labels.page.presentBar.key}
              {!isTyping && <ClosedFieldCountdown />}
            </button>
            <AddButton />
            <ViewSelect />
          </div>
        )}
      </div>
      {isTyping && mayAct && (
        <div ref={focusField} className="present-key" role="presentation" onKeyDown={closeField}>
          <KeyField />
          <Answer />
        </div>
      )}
      <Totals mayAct={mayAct} />
      <NextButton mayAct={mayAct} onClickerKey={releaseKeyboard} />
    </>
  );
}
