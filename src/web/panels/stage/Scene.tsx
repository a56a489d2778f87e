// The component that shows one run: its headline, error notices, the stage (or a view that replaces it), and
// the controls over the stage, such as action buttons, context menus and the key field.
import { closeMenu, useMenu } from '../../store/page/menu.ts';
import { useCallback, useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import type { QueryProblem, StageViewName } from '../../../runs/urls/query.ts';
import type { Layout } from '../../../scene/diagram/layout.ts';
import { Sentence } from '../story/Sentence.tsx';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { AllowedActions } from '../act/AllowedActions.tsx';
import { StageEditControls } from '../gestures/StageEditControls.tsx';
import { FigureJob } from '../story/job/lazyJob.tsx';
import { ShareNotices } from '../share/ShareNotices.tsx';
import { NodeActions, SuggestedActionButton } from '../act/NodeActions.tsx';
import { DownloadNotice } from '../../ui/notices/DownloadNotice.tsx';
import { UrlProblemNotices, ErrorBanner } from '../../ui/notices/ErrorBanner.tsx';
import { useIsKillPending } from '../../ui/run/earlyKill.ts';
import { PrerenderedPicture } from './PrerenderedPicture.tsx';
import { OutputLimitNotice } from './OutputLimitNotice.tsx';
import { Stage } from './Stage.tsx';
import { useHasKeyField } from './availableControls.ts';
import { UnsimulatedNotice } from './UnsimulatedNotice.tsx';
import { ErrorBoundary, lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { SequenceView } from '../sequence/index.ts';
import { beside, defaultPanelOf, reportLoadFailure, useStore } from '../../store/index.ts';
import { useLessonStepDisplay } from '../../store/stage/lessonStepDisplay.ts';
import { usualView } from '../../store/stage/views.ts';
import { Answer, FloatingRefusal } from '../key/Answer.tsx';
import { KeyField } from '../key/KeyField.tsx';

const BeliefsBanner = lazyComponent(
  () => import('../details/index.ts').then((module) => module.BeliefsBanner),
  null,
);

interface Props {
  /** The URL parameters whose values were invalid, so that their defaults are used. A notice lists them. */
  readonly fallen: readonly QueryProblem[];
  /**
   * The content above the headline: this world's name during a comparison, or the notices of a served run.
   */
  readonly name?: ReactNode;
  /**
   * The actions that the user may take: all (true, the default), none (false, as in the compared world), or
   * only those in these transcript lines.
   */
  readonly acts?: boolean | readonly string[];
  /**
   * Whether the page has a side panel with the story and Details, so that messages and links can be selected.
   * True by default; false in an embedded figure.
   */
  readonly looks?: boolean;
  /** Whether a figure has the key field, the text input for a command or a key to follow. */
  readonly field?: boolean;
  /** An element to show in place of the stage, such as a figure's sequence diagram or terminal. */
  readonly view?: ReactNode;
  /** The view that the stage must draw. If absent, it draws the user's choice, or the run's default view. */
  readonly picture?: StageViewName;
  /**
   * The notices of an embedded figure. They replace the playground's notices about shared runs and the output
   * limit.
   */
  readonly notices?: ReactNode;
  /** Set only for an embedded figure: whether it has reached its end. */
  readonly isEnd?: boolean;
}

const pageNotices = (
  <>
    <ShareNotices />
    <OutputLimitNotice />
  </>
);

/**
 * Returns the element that replaces the stage: the `view` prop, or the sequence diagram if the user has
 * chosen it. Otherwise null. The choice is ignored while a lesson hides the story, and for an audit's verdict
 * or one process's beliefs, which only the stage can draw.
 */
function useView({ view, looks = true }: Props): ReactNode {
  const isChosen = useStore(
    (state) => state.view === 'sequence' && state.verdict === null && state.as === null,
  );
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  return view ?? (isChosen && looks && !isStoryHidden ? <SequenceView looks /> : null);
}

/**
 * Returns the name of the view that the stage draws: the `picture` prop, else the user's choice, else the
 * default. It is always the ring while an audit's verdict is shown, since no other view draws that.
 */
function useStageView({ picture }: Props): StageViewName {
  const chosen = useStore(({ view }) => (view === 'sequence' ? null : view));
  const usual = useStore(usualView);
  return useStore((state) => (state.verdict === null ? (picture ?? chosen ?? usual) : 'ring'));
}

/**
 * Whether the stage must leave room for controls even if it has no key field: in the compared world, to be
 * level with the main one, and in Shards, for the "+" button below the cards.
 */
function useHasControls(view: StageViewName, isBeside: boolean, acts: Props['acts']): boolean {
  const presenting = useStore((state) => state.presenting);
  return view === 'shards' ? !presenting && (isBeside || acts === true) : isBeside;
}

/**
 * Whether the stage has context menus for things other than nodes. Lessons, embedded figures, the compared
 * world and a pasted verdict have none.
 */
function useHasMenus({ acts = true, looks = true }: Props): boolean {
  const isFree = useStore(
    ({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && !verdict?.isPasted,
  );
  return isFree && looks && acts === true;
}

/** Stands in for a menu that could not be loaded. It reports that and closes the menu, so that the next press tries again. */
function MenuLoadError() {
  useEffect(() => {
    reportLoadFailure();
    closeMenu();
  }, []);
  return null;
}

const TargetMenu = lazyComponent(
  () => import('../menus/TargetMenu.tsx').then((module) => module.TargetMenu),
  <MenuLoadError />,
);

/**
 * Renders the open context menu, if any. It closes the menu when the run or the view changes, since its
 * target may be gone.
 */
function Menus() {
  const shown = useStore(({ run, view }) => `${run?.number} ${view}`);
  useEffect(() => closeMenu, [shown]);
  return useMenu((menu) => menu !== null) && <TargetMenu />;
}

/**
 * Holds the name of the node whose menu is open (`pressed`), or null. `onPress` toggles a node's menu, and
 * `close` closes it.
 */
function usePressed() {
  const [pressed, press] = useState<string | null>(null);
  const close = useCallback(() => press(null), []);
  // A lesson's case, which hides the story, has no menus. A press during it must not open one once it is
  // solved.
  const onPress = useCallback(
    (name: string | null) =>
      press((old) => (old === name || useLessonStepDisplay.getState().isStoryHidden ? null : name)),
    [],
  );
  return { pressed, close, onPress };
}

/** The corner for notices and errors. It is there from the start, so that a screen reader announces what is added. */
function SceneNotices({ fallen, notices }: Props) {
  return (
    <div className="trouble" role="status">
      <UrlProblemNotices fallen={fallen} />
      {notices ?? pageNotices}
      <ErrorBanner />
      <FloatingRefusal />
      <DownloadNotice />
      <UnsimulatedNotice />
    </div>
  );
}

/** Shows one run: the headline, notices, the stage and the controls over it. */
export function Scene(props: Props) {
  const { name, looks = true, field = false, isEnd } = props;
  const view = useView(props);
  const shown = useStageView(props);
  const { isStoryHidden } = useLessonStepDisplay();
  const acts = view || isStoryHidden ? false : (props.acts ?? true);
  const [layout, setLayout] = useState<Layout | null>(null);
  const { pressed, close, onPress } = usePressed();
  const isBeside = useRunStores() === beside;
  const isSeen = useRunState(({ as }) => as !== null);
  const isJudged = useRunState(({ verdict }) => verdict !== null);
  const isKillPending = useIsKillPending();
  const presenting = useStore((state) => state.presenting);
  const hasField = useHasKeyField() && (field || (looks && !presenting));
  const hasControls = useHasControls(shown, isBeside, acts) || hasField;
  const hasMenus = useHasMenus(props);
  const stage = { looks, hasMenus, name: shown, onPress, onLayout: setLayout, hasField: hasControls };
  return (
    <div className="scene" data-verdict={isJudged}>
      {name}
      <ErrorBoundary>
        <Sentence isFigure={isEnd !== undefined} isEnd={isEnd === true} />
      </ErrorBoundary>
      <SceneNotices {...props} />
      <div className="stage-frame" data-eyes={isSeen} tabIndex={-1}>
        {isSeen && <BeliefsBanner />}
        <ErrorBoundary>{view ?? (!isKillPending && <Stage {...stage} />)}</ErrorBoundary>
        {!isBeside && <PrerenderedPicture isLive={layout !== null || Boolean(view)} />}
        {acts === true && !isSeen && layout && (
          <NodeActions layout={layout} hasStory={looks} pressed={pressed} close={close} />
        )}
        {!isSeen && !isJudged && layout && (
          <StageEditControls {...{ layout, acts, hasMenus }} isFigure={!looks} />
        )}
        {hasMenus && <Menus />}
        {view && looks && props.acts === undefined && <SuggestedActionButton layout={null} hasStory />}
        {typeof acts === 'object' && layout && (
          <AllowedActions layout={layout} lines={acts} pressed={pressed} />
        )}
      </div>
      {!looks && acts === true && <FigureJob />}
      {hasField && field && <Answer isFigure={!looks} />}
      {hasField && field && <KeyField />}
    </div>
  );
}
