// The React component that mounts the live diagram of a run. It passes each frame from the store straight to
// the diagram, without a React render.
// Boundary: the view (Ring, Shards or Flow) decides what is drawn.
import { stageMenus, withoutRemovedServers } from './stageMenus.ts';
import { closeMenu } from '../../store/page/menu.ts';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Catalogue, StageTexts } from '../../../i18n/index.ts';
import { controls, front, reportLoadFailure } from '../../store/index.ts';
import type { LatestFrame, RunStores } from '../../store/index.ts';
import { useAuthorOptions } from '../../store/figure/authorOptions.ts';
import { promptBox } from '../../store/stage/promptBox.ts';
import { otherRingRadius, otherSquareScale, setStageFit, stageFits } from '../../store/stage/stageFits.ts';
import { stageInputOf } from '../../store/stage/stageInput.ts';
import { getHeadlineSubject, subjects } from '../story/subjects.ts';
import { requestViewData } from '../../store/connection/dataRequests.ts';
import { isMotionReduced } from '../../ui/browser/reducedMotion.ts';
import type { StageView } from '../../../scene/stage/view.ts';
import { createDiagram } from '../../view/diagram.ts';
import { isKeylessRun } from '../../../scene/diagram/keyCounts.ts';
import { withWhatIf } from '../../../scene/diagram/withWhatIf.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import type { StageInput } from '../../../scene/diagram/input.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { isSlideMode, onSlideModeChange } from '../../ui/browser/slideMode.ts';
import { useWords } from '../../ui/words.tsx';
import { pauseAtMessage } from '../../store/playback/pauseAtMessage.ts';
import { withoutDiagnosis } from '../../../scene/diagram/withoutDiagnosis.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { isComparing } from '../../store/runs/openRuns.ts';
import { stageKeyOf } from '../../../scene/diagram/stageKey.ts';
import { isRingLayout, ring } from '../../../scene/ring/index.ts';
import type { StageViewName } from '../../../runs/urls/query.ts';
import { useStageViews } from './useStageViews.ts';

function buildStageInput(
  stores: RunStores,
  latest: LatestFrame,
  words: Catalogue,
  texts: StageTexts,
  generation: number,
): StageInput {
  const now = stores.state.getState();
  const usual = stageInputOf(now, latest, {
    texts,
    generation,
    reducedMotion: isMotionReduced(now.settings.motion),
  });
  const input: StageInput = isSlideMode()
    ? { ...usual, settings: { ...usual.settings, theme: 'slide' } }
    : usual;
  if (now.verdict) return withWhatIf(input, now.verdict.say(words).whatIf);
  const key = stageKeyOf(now.as === null ? now.keyView : null, words);
  const largestRing = otherRingRadius(stores, input.deployment);
  const { only, isBare, hasMesh, showsModulo } = useAuthorOptions.getState();
  const covered = stores === front ? promptBox.getState() : null;
  const hidesConditions = useLessonStepDisplay.getState().isStoryHidden;
  return {
    ...input,
    key,
    only,
    isBare,
    isKeyless: isBare && now.run !== null && isKeylessRun(now.run.config, now.strip.actions),
    hasMesh,
    showsModulo,
    largestRing,
    isCompared: isComparing(),
    covered,
    hidesConditions,
    subject: getHeadlineSubject(stores),
  };
}

/** The keys of the store's state whose change redraws the picture even without a new frame. */
const redrawKeys = [
  'selection',
  'highlight',
  'belief',
  'disputed',
  'verdict',
  'draftKeys',
  'settings',
] as const;

interface Props {
  /**
   * Whether the page has the Details panel. If so, a click selects a message, and removed servers are not
   * drawn.
   */
  readonly looks: boolean;
  /** The name of the view to draw. */
  readonly name: StageViewName;
  /** Whether the picture must leave room for the page's controls, such as the key field. */
  readonly hasField: boolean;
  /** Whether a click on something other than a node opens a context menu. */
  readonly hasMenus?: boolean;
  /** Called with the diagram's layout, so that the caller can place buttons and menus beside nodes. */
  readonly onLayout: (layout: Layout) => void;
  /** Called with the name of what the user has selected on the stage, or with null to close a node's menu. */
  readonly onPress: (name: string | null) => void;
}

/**
 * Whether the run is a cluster, and so has slots. While no run is open, it keeps the last answer, so that the
 * picture does not change.
 */
function useHasSlots(): boolean {
  const deployment = useRunState(({ run }) => run?.config.deployment);
  const [last, setLast] = useState(deployment ?? 'cluster');
  if (deployment && deployment !== last) setLast(deployment);
  return (deployment ?? last) === 'cluster';
}

/**
 * Whether frames are not drawn now, because a bare figure (a small one between paragraphs) is seeking. It
 * shows only the instant at which the seek ends.
 */
const isSkippingFrames = ({ state }: RunStores): boolean =>
  useAuthorOptions.getState().isBare && state.getState().isJumping;

/**
 * Calls `update` with the latest frame whenever the picture may have changed. `generation` grows when the
 * messages on screen must be dropped. Returns the unsubscribe function.
 */
function subscribeToPicture(
  stores: RunStores,
  update: (latest: LatestFrame, generation: number) => void,
): () => void {
  const { frames, state } = stores;
  let generation = 0;
  const draw = (latest: LatestFrame | null) =>
    latest && !isSkippingFrames(stores) && update(latest, generation);
  const drawAgain = () => draw(frames.current());
  const stops = [
    frames.subscribe((latest) => {
      if (latest.reset) generation++;
      draw(latest);
    }),
    state.subscribe((now, before) => {
      if (now.as !== before.as) generation++; // moving messages belong to another process's view
      if (redrawKeys.some((choice) => now[choice] !== before[choice])) drawAgain();
    }),
    stageFits.subscribe((now, before) => {
      if (now.get(stores) === before.get(stores)) drawAgain(); // the other world's has changed
    }),
    useAuthorOptions.subscribe((now, before) => {
      if ((['only', 'isBare', 'hasMesh', 'showsModulo'] as const).some((name) => now[name] !== before[name]))
        drawAgain();
    }),
    onSlideModeChange(drawAgain),
    promptBox.subscribe(drawAgain),
    subjects.subscribe(drawAgain),
  ];
  return () => stops.forEach((stop) => stop());
}

/**
 * Pauses the run and selects a clicked message. It closes the context menu first, since closing it afterwards
 * would clear the selection.
 */
const selectMessage: typeof pauseAtMessage = (message) => {
  closeMenu();
  pauseAtMessage(message);
};

/**
 * Returns the named view. Those other than the ring load lazily: meanwhile a run that was on the ring stays
 * there, and another has no view. If they cannot be loaded, it says so and returns the ring.
 */
function useLoadedView(name: StageViewName): StageView | null {
  const isRing = name === ring.name;
  const run = useRunState((state) => state.run?.number);
  const [runOnRing, setRunOnRing] = useState<typeof run>();
  if (isRing && run !== runOnRing) setRunOnRing(run);
  const keepsRing = run !== undefined && run === runOnRing;
  const { value, isMissing } = useStageViews(!isRing);
  useEffect(() => {
    if (isMissing) reportLoadFailure();
  }, [isMissing]);
  return isRing ? ring : (value?.[name] ?? (keepsRing || isMissing ? ring : null));
}

/** Draws the run live in the named view. All views share one <div>, so that each can begin where the last one was. */
export function Stage({ name, looks, hasField, hasMenus, onLayout, onPress }: Props) {
  const view = useLoadedView(name);
  const field = useRef(hasField);
  useEffect(() => void (field.current = hasField));
  const words = useWords();
  const stores = useRunStores();
  const slotted = useHasSlots();
  const all = slotted ? words.stage : words.slotless.stage;
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  const texts = useMemo(() => (isStoryHidden ? withoutDiagnosis(all) : all), [all, isStoryHidden]);
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!place.current || !view) return;
    const diagram = createDiagram(place.current, {
      view,
      onSelect: (selected) => {
        closeMenu();
        controls.select(selected);
        onPress(selected);
      },
      onWanted: (wanted) => requestViewData(stores, wanted),
      onScale: (scale) => setStageFit(stores, { squares: { view: view.name, scale } }),
      onLayout(layout, { deployment }) {
        onLayout(layout);
        if (isRingLayout(layout)) setStageFit(stores, { ring: { radius: layout.fullRadius, deployment } });
      },
      ...(looks && { onMessage: selectMessage }),
      ...(hasMenus && { menus: stageMenus(words, () => onPress(null)) }),
    });
    const stop = subscribeToPicture(stores, (latest, generation) => {
      const input = {
        ...buildStageInput(stores, latest, words, texts, generation),
        leastScale: otherSquareScale(stores, view.name),
        hasField: field.current,
        isPlayground: looks,
      };
      diagram.update(looks ? withoutRemovedServers(input) : input);
    });
    return () => {
      stop();
      setStageFit(stores, null);
      diagram.destroy();
    };
  }, [view, words, texts, stores, looks, hasMenus, onLayout, onPress]);
  useEffect(() => () => requestViewData(stores, null), [stores]);
  return view && <div ref={place} className="stage" />;
}
