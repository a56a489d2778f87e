// The picture of a lesson step. It is laid out for a small stage and scaled as a whole, so that its labels
// grow with the page's text.
import { useLayoutEffect, useRef } from 'react';
import { useStore as useZustand } from 'zustand';
import type { Config } from '../../../engine/config.ts';
import { PLAIN_SIZE } from '../../../scene/plain/index.ts';
import { front, useStore } from '../../../web/store/index.ts';
import { useLessonStepDisplay } from '../../../web/store/stage/lessonStepDisplay.ts';
import { useAuthorOptions } from '../../../web/store/figure/authorOptions.ts';
import { stepViewOf } from '../../stepView.ts';
import { subjectAttributes, getHeadlineSubject, subjects } from '../../../web/panels/story/subjects.ts';
import { ErrorBoundary } from '../../../web/ui/loading/lazyComponent.tsx';
import { SequenceView } from '../../../web/panels/sequence/index.ts';
import type { StepProps } from '../navigation/lessons.ts';
import { lessonComponents } from '../lazyLessonComponents.ts';
import { TourStage } from '../tour/TourStage.tsx';
import { useStepTimeRange } from '../navigation/useLesson.ts';
import type { StageViewName } from '../../../runs/urls/query.ts';

/** The smallest stage, in px, on which all labels of a tour's ring fit. */
const MIN_RING_STAGE_SIZE = { width: 380, height: 400 };
/** The smallest stage, in px, on which all labels of any lesson's picture fit. */
const MIN_LESSON_STAGE_SIZE = { width: 760, height: 540 };
/** The font size of an unscaled stage. */
const STAGE_FONT_PX = 12;

/**
 * Returns a ref for the picture's container, and sets its `--zoom` so that a stage of `size` fills it. Only
 * the tour's Flow view, whose layout is fixed, may shrink. In Present mode, labels are at least as large as
 * the text beside them.
 */
function useZoom(size: typeof MIN_LESSON_STAGE_SIZE) {
  const container = useRef<HTMLDivElement>(null);
  const isPresenting = useStore(({ presenting }) => presenting);
  useLayoutEffect(() => {
    const box = container.current;
    if (!box) return;
    const scale = (): void => {
      const fitZoom = Math.min(box.clientWidth / size.width, box.clientHeight / size.height) || 1;
      const textSize = parseFloat(getComputedStyle(box).fontSize);
      const minZoom = isPresenting && textSize > 17 ? textSize / STAGE_FONT_PX : size === PLAIN_SIZE ? 0 : 1;
      box.style.setProperty('--zoom', `${Math.max(minZoom, fitZoom)}`);
    };
    const observer = new ResizeObserver(scale);
    observer.observe(box);
    scale();
    return () => observer.disconnect();
  }, [size, isPresenting]);
  return container;
}

interface Props extends StepProps {
  /** Whether the student may work on the step. False while the lesson waits for a student number. */
  readonly isAdmitted: boolean;
}

function LoadedLessonStage(props: Props & { readonly view: StageViewName }) {
  const { LessonStage } = lessonComponents();
  return <LessonStage {...props} />;
}

/**
 * Returns the config with which the open run begins. It is read from the run's `Opening`, because a run that is still
 * opening has sent no frame yet.
 */
const useOpeningConfig = () => useStore(({ opened }) => opened?.world.config as Partial<Config> | undefined);

/**
 * Turns on the overlays that the step asks for. `hasMesh` draws lines between the nodes that know each other.
 * `showsModulo` marks the keys that sharding by hash modulo server count would move; if the step has a
 * question, only after the answer.
 */
function useStepOverlays({ located: { step }, state }: Props): void {
  const hasMesh = step.hasMesh === true;
  const showsModulo = step.showsModulo === true && (step.question === null || state.phase === 'answered');
  useLayoutEffect(() => {
    useAuthorOptions.setState({ hasMesh, showsModulo });
    return () => useAuthorOptions.setState({ hasMesh: false, showsModulo: false });
  }, [hasMesh, showsModulo]);
}

export function LessonStepPicture(props: Props) {
  const { located, state } = props;
  const { isTour = false, step } = located;
  const config = useOpeningConfig();
  const chosenView = useStore(({ view }) => view);
  const isStoryHidden = useLessonStepDisplay((scene) => scene.isStoryHidden);
  const stepView = stepViewOf(step, config);
  useStepOverlays(props);
  // No sequence diagram while a question or task needs the servers, or while it would give away a case.
  const isSequence =
    (step.isSequence || chosenView === 'sequence') && state.phase !== 'asked' && !isStoryHidden;
  // The second of two sequence diagrams in a row starts where the first one ended.
  const continuesSequence = step.isSequence && located.part.steps[located.index - 1]?.isSequence;
  const range = useStepTimeRange(continuesSequence ? located : undefined, props.place);
  const container = useZoom(
    isTour ? (stepView === 'flow' ? PLAIN_SIZE : MIN_RING_STAGE_SIZE) : MIN_LESSON_STAGE_SIZE,
  );
  const subject = useZustand(subjects, () => getHeadlineSubject(front));
  return (
    <div ref={container} className="lesson-picture" inert={isTour} {...subjectAttributes(subject)}>
      <div className="stage-frame" tabIndex={-1}>
        <ErrorBoundary>
          {isTour ? (
            <TourStage deployment={config?.deployment ?? ''} view={stepView} />
          ) : isSequence ? (
            <SequenceView looks={false} from={continuesSequence ? range?.begin.from : null} />
          ) : (
            <LoadedLessonStage
              {...props}
              view={chosenView === 'sequence' ? stepView : (chosenView ?? stepView)}
            />
          )}
        </ErrorBoundary>
      </div>
    </div>
  );
}
