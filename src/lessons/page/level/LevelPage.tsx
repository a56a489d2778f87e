// The page of a level: the design board, and a panel with the goal, the settings and the main button.
import { ChevronLeft } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import type { ReactNode } from 'react';
import { AllSettings } from '../../../design/page/settings/AllSettings.tsx';
import { MainSettings } from '../../../design/page/settings/MainSettings.tsx';
import { UndoButton } from '../../../design/page/UndoButton.tsx';
import { useDesignTexts } from '../../../design/page/useTexts.ts';
import { Workbench } from '../../../design/page/Workbench.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import type { LessonPlace } from '../../../web/store/index.ts';
import { useDialogs } from '../../../web/ui/dialogs/dialogs.tsx';
import { addStyles } from '../../../web/ui/loading/addStyles.ts';
import { IconButton } from '../../../web/ui/controls/IconButton.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { plainText } from '../../format/markdown.ts';
import type { Lesson } from '../../lesson.ts';
import { goBackInLesson } from '../navigation/goBack.ts';
import { locatedStepsOf } from '../navigation/lessons.ts';
import type { LocatedStep } from '../navigation/lessons.ts';
import { wasNavigatedTo } from '../navigation/navigation.ts';
import { useStepState } from '../navigation/stepState.ts';
import { LessonMenu, LessonProgressBar } from '../step/LessonHeader.tsx';
import { LinkDefinitionsContext, Prose } from '../step/Prose.tsx';
import { useCanStartStep } from '../student/admission.ts';
import { StudentPrompt } from '../student/StudentIdentity.tsx';
import styles from './level.css?inline';
import { LevelFoot } from './LevelFoot.tsx';
import { useLevelTexts } from './texts.ts';
import { useLevel } from './useLevel.ts';
import type { GoalLine, LevelPlay, LevelProps } from './useLevel.ts';

addStyles(styles);

interface PageProps {
  readonly lesson: Lesson;
  readonly place: LessonPlace;
  /** The entries that the ••• menu shares with the playground's. */
  readonly menu: ReactNode;
}

function LevelHeader({ isScoring, ...props }: PageProps & { readonly isScoring: boolean }) {
  const { lesson, place } = props;
  const { page } = useWords().labels;
  const learn = learnTextsOf(useWords());
  const dialogs = useDialogs();
  const isPresenting = useStore(({ presenting }) => presenting);
  const handsIn = useCanStartStep(place) && place.seed !== null && !isPresenting;
  const title = plainText(lesson.title);
  useEffect(() => {
    document.title = `${title} · Hashslot`;
    return () => void (document.title = page.title);
  }, [title, page]);
  return (
    <header className="header" data-lesson={false}>
      <h1 className="logo">
        hash<span>slot</span>
      </h1>
      <button
        type="button"
        className="has-arrow world-door"
        aria-haspopup="dialog"
        aria-label={`${page.topics}: ${title}`}
        onClick={() => dialogs.open('worlds')}
      >
        <span className="wide-label">{title}</span>
        <span className="narrow-label">{page.topics}</span>
      </button>
      <div className="header-end">
        {handsIn && (
          <button type="button" className="quiet" disabled={isScoring} onClick={() => dialogs.open('handIn')}>
            {learn.handIn}
          </button>
        )}
        <button
          type="button"
          className="quiet present-door"
          onClick={() => controls.setPresenting(!isPresenting)}
        >
          {isPresenting ? page.endPresent : page.present}
        </button>
        <LessonMenu {...props} />
      </div>
    </header>
  );
}

function Goal({
  holds,
  isEarlier,
  children,
}: Pick<GoalLine, 'holds'> & { readonly isEarlier: boolean; readonly children: ReactNode }) {
  const learn = learnTextsOf(useWords());
  return (
    <li data-holds={holds ?? 'unknown'} data-earlier={isEarlier}>
      {children} {holds !== null && <span className="unseen">{holds ? learn.holds : learn.notYet}</span>}
    </li>
  );
}

function Goals({ lines, challenge }: Pick<LevelPlay, 'lines' | 'challenge'>) {
  const { counts } = useDesignTexts().scorecard;
  const learn = learnTextsOf(useWords());
  const texts = useLevelTexts();
  const newest = lines.findLast(({ fault }) => fault !== null)?.fault;
  return (
    <ul className="level-goals" aria-label={learn.goal} aria-busy={lines.some(({ holds }) => holds === null)}>
      {lines.map(({ fault, limits, holds }) => (
        <Goal key={fault ?? ''} holds={holds} isEarlier={fault !== null && fault !== newest}>
          {fault && `${texts.faults[fault]}: `}
          {limits.map(({ count, max }) => texts.limits[count](max)).join(', ')}
        </Goal>
      ))}
      {challenge && (
        <Goal holds={challenge.holds} isEarlier={false}>
          {texts.beat(challenge.total && counts(challenge.total))}
        </Goal>
      )}
    </ul>
  );
}

/** The level's number and title. It takes the focus from the button that has led here. */
function LevelTitle({ located, place, steps }: LevelProps & { readonly steps: readonly LocatedStep[] }) {
  const texts = useLevelTexts();
  const heading = useRef<HTMLHeadingElement>(null);
  const takesFocus = wasNavigatedTo(place);
  useEffect(() => {
    if (takesFocus) heading.current?.focus();
  }, [takesFocus]);
  const levels = steps.filter(({ step }) => step.level);
  const title = plainText(located.step.headline ?? located.title);
  return (
    <h2 className="level-title" ref={heading} tabIndex={-1}>
      {levels.length > 1 ? texts.title(levels.indexOf(located) + 1, title) : title}
    </h2>
  );
}

function Level(props: PageProps & LevelProps & { readonly steps: readonly LocatedStep[] }) {
  const { lesson, located, place, menu, steps } = props;
  const learn = learnTextsOf(useWords());
  const texts = useLevelTexts();
  const isAdmitted = useCanStartStep(place);
  const play = useLevel(props);
  const board = { design: play.design, onChange: play.change };
  return (
    <div
      className="design level"
      data-sides="1"
      data-step={place.step}
      data-last={place.step === steps.length}
      data-begun={play.undo !== null}
    >
      <LevelHeader {...{ lesson, place, menu }} isScoring={play.scorecard.status === 'running'} />
      <main className="design-main" inert={!isAdmitted}>
        <Workbench
          {...board}
          scorecard={play.scorecard}
          worst={play.worst?.box}
          headline={play.isMet ? texts.met : undefined}
        />
      </main>
      <aside className="design-panel" aria-label={learn.goal}>
        <div className="design-panel-body">
          <div className="level-progress">
            {place.step > 1 && (
              <IconButton icon={ChevronLeft} name={learn.back} onClick={() => void goBackInLesson(props)} />
            )}
            <LessonProgressBar {...props} />
            <UndoButton onUndo={play.undo} />
          </div>
          <LevelTitle {...props} />
          <StudentPrompt place={place} isTask />
          {isAdmitted && (
            <>
              <Prose text={located.step.text} />
              <Goals lines={play.lines} challenge={play.challenge} />
              <MainSettings {...board} />
              <AllSettings {...board} isClientFixed />
            </>
          )}
        </div>
        {isAdmitted && <LevelFoot {...props} play={play} later={steps.slice(place.step)} />}
      </aside>
    </div>
  );
}

export function LevelPage(props: PageProps) {
  const { lesson, place } = props;
  const steps = useMemo(() => locatedStepsOf(lesson), [lesson]);
  const state = useStepState(place);
  const located = steps[place.step - 1];
  const level = located?.step.level;
  if (!level) return null;
  return (
    <LinkDefinitionsContext value={lesson.definitions}>
      <Level key={`${place.id} ${place.step}`} {...props} {...{ steps, located, state, level }} />
    </LinkDefinitionsContext>
  );
}
