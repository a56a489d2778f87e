// The toolbar below the picture in Present mode: topics, the key field, the add menu, the view list and the
// large button. The row above it holds the key field or the non-zero counters.
import { useEffect, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { presetNamed } from '../../../runs/share/presets';
import { topics } from '../../../runs/share/topics';
import { beside, controls, defaultPanelOf, useLive, useStore } from '../../store';
import { useLessonStepDisplay } from '../../store/lessonStepDisplay';
import { useDialogs } from '../../ui/dialogs';
import { lazyComponent } from '../../ui/lazyComponent';
import { RunStoresContext } from '../../ui/runStores';
import { RunVersion } from '../../ui/RunVersion';
import { useIsServed, useIsServedRunOver } from '../../ui/runStatus';
import { useWords } from '../../ui/words';
import { toggleAddMenu } from '../../store/menu';
import { KeyField } from '../key/KeyField';
import { ViewSelect } from '../sequence';
import { Counters } from '../story/Counters';
import { NextButton } from './NextButton';
import { RepairLink } from './RepairLink';

const BackToLesson = lazyComponent(() => import('../learn').then((module) => module.BackToLesson), null);

/**
 * Shows the question of the scenario's topic until the first press, because several scenarios begin with the
 * same picture.
 */
function TopicQuestion() {
  const words = useWords();
  const preset = useStore(({ run }) => run?.preset);
  const from = presetNamed(preset ?? '')?.from ?? 0;
  const isAtStart = useLive(({ at }) => at <= from);
  const topic = topics.find(({ scenario }) => scenario === preset);
  return isAtStart && topic && <b className="present-topic">{words.topics.questions[topic.name]}</b>;
}

function CounterRow({ mayAct }: { readonly mayAct: boolean }) {
  const isServed = useIsServed();
  const comparing = useStore((state) => state.comparing);
  const isHidden = useLessonStepDisplay((step) => step.isStoryHidden || step.isAsking);
  if (isHidden) return null;
  return (
    <div className="present-totals" data-comparing={comparing}>
      {!comparing && <TopicQuestion />}
      <Counters max={comparing ? 2 : 4} />
      {comparing ? (
        <RunStoresContext value={beside}>
          <Counters max={2} />
        </RunStoresContext>
      ) : (
        <>
          <RunVersion />
          {mayAct && !isServed && <RepairLink />}
        </>
      )}
    </div>
  );
}

function TopicsButton() {
  const { page } = useWords().labels;
  const { open } = useDialogs();
  const isOfLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  if (isOfLesson) return <BackToLesson />;
  return (
    <button type="button" className="quiet" aria-haspopup="dialog" onClick={() => open('worlds')}>
      {page.topics}
    </button>
  );
}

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

export function PresentBar() {
  const { labels, gestures } = useWords();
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
  return (
    <>
      <div className="present-tools">
        <TopicsButton />
        {mayAct && (
          <>
            <button
              ref={keyButton}
              type="button"
              className="quiet"
              aria-expanded={isTyping}
              onClick={() => setTyping(!isTyping)}
            >
              {labels.page.presentBar.key}
            </button>
            <button
              type="button"
              className="quiet"
              aria-label={gestures.add}
              title={gestures.add}
              aria-haspopup="menu"
              onClick={toggleAddMenu}
            >
              +
            </button>
            <ViewSelect />
          </>
        )}
      </div>
      {isTyping && mayAct ? (
        <div
          ref={focusField}
          className="present-key"
          role="presentation"
          onKeyDown={closeField}
          onSubmit={controls.play}
        >
          <KeyField />
        </div>
      ) : (
        <CounterRow mayAct={mayAct} />
      )}
      <NextButton mayAct={mayAct} />
    </>
  );
}
