// The picture of a tour: Flow, Shards or the ring with fewer labels. It is not interactive.
import { useEffect, useMemo, useRef } from 'react';
import { configAtStart } from '../../../engine/config.ts';
import { stageKeyOf } from '../../../scene/diagram/stageKey.ts';
import { plainFlow } from '../../../scene/plain/index.ts';
import { tourStageTexts } from '../../../scene/plain/tourTexts.ts';
import { prerenderedTourPicture } from '../../../web/firstScreen/handover.ts';
import { frames, front, useStore } from '../../../web/store/index.ts';
import type { LatestFrame } from '../../../web/store/index.ts';
import { stageInputOf } from '../../../web/store/stage/stageInput.ts';
import { getHeadlineSubject, subjects } from '../../../web/panels/story/subjects.ts';
import { requestViewData } from '../../../web/store/connection/dataRequests.ts';
import { isSlideMode } from '../../../web/ui/browser/slideMode.ts';
import { useWords } from '../../../web/ui/words.tsx';
import { createDiagram } from '../../../web/view/diagram.ts';
import { useStageViews } from '../../../web/panels/stage/useStageViews.ts';
import { isMotionReduced } from '../../../web/ui/browser/reducedMotion.ts';
import { useHasBeenIdle } from '../../../web/ui/loading/useHasBeenIdle.ts';
import { LoadError } from '../../../web/ui/loading/LoadError.tsx';
import type { StageViewName } from '../../../runs/urls/query.ts';
import { useAuthorOptions } from '../../../web/store/figure/authorOptions.ts';

/** The bar rolls up more slowly than elsewhere, since that is what the tour's step is about. */
const BEND_MS = 1400;

interface Props {
  readonly deployment: string;
  readonly view: StageViewName;
}

/**
 * Returns the tour's simplified stage labels for each deployment, since a world may become a cluster while it
 * is shown.
 */
function usePlainWords() {
  const { stage, slotless, tour } = useWords();
  return useMemo(() => {
    const group = tourStageTexts(slotless.stage, tour, false);
    return {
      standalone: tourStageTexts(slotless.stage, tour, true),
      replication: group,
      sentinel: group,
      cluster: tourStageTexts(stage, tour, false),
    };
  }, [stage, slotless, tour]);
}

/**
 * Holds the tour's prerendered picture from the HTML until it is taken. It is used once, as a placeholder
 * until the first frame is drawn.
 */
const unusedPrerenderedStill = [prerenderedTourPicture];

/** Returns the named view, once it has loaded. The tour begins with Flow, so the others load when the page is idle. */
function useTourView(name: StageViewName) {
  const { value, isMissing } = useStageViews(useHasBeenIdle() || name !== 'flow');
  return { view: name === 'flow' ? plainFlow : value?.[name], isMissing };
}

export function TourStage({ deployment, view: name }: Props) {
  const { view, isMissing } = useTourView(name);
  const words = useWords();
  const texts = usePlainWords();
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!container.current || !view) return;
    const diagram = createDiagram(container.current, {
      view,
      bendMs: BEND_MS,
      onSelect: () => undefined,
      onWanted: (wanted) => requestViewData(front, wanted),
    });
    const still = unusedPrerenderedStill.pop();
    if (still) container.current.after(still);
    let generation = 0;
    const draw = (latest: LatestFrame | null): void => {
      if (!latest) return;
      const state = useStore.getState();
      const isStillSeeking = latest.at < (state.opened?.world.from ?? 0); // this frame would not match the text
      if (isStillSeeking || !state.run || configAtStart(state.run.config).deployment !== deployment) return;
      const input = stageInputOf(state, latest, {
        texts: texts[state.run.config.deployment],
        generation,
        reducedMotion: isMotionReduced(state.settings.motion),
      });
      still?.remove();
      const exchanges = input.exchanges.filter(({ key }) => key !== null); // the others are not the app's
      const settings = isSlideMode() ? { ...input.settings, theme: 'slide' as const } : input.settings;
      diagram.update({
        ...input,
        settings,
        exchanges,
        selection: null,
        hasMesh: useAuthorOptions.getState().hasMesh && 'masters',
        subject: getHeadlineSubject(front),
        key: stageKeyOf(state.keyView, words),
      });
    };
    const stopFrames = frames.subscribe((latest) => {
      if (latest.reset) generation++;
      draw(latest);
    });
    const stopSubjects = subjects.subscribe(() => draw(frames.current()));
    const stopDirection = useAuthorOptions.subscribe(() => draw(frames.current()));
    return () => {
      stopFrames();
      stopDirection();
      stopSubjects();
      diagram.destroy();
      still?.remove();
    };
  }, [deployment, view, texts, words]);
  useEffect(() => () => requestViewData(front, null), []);
  return !view && isMissing ? <LoadError /> : <div ref={container} className="stage" />;
}
