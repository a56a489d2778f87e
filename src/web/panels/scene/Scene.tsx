// The scene with the sentence above it, error messages, and offers beside their node.
import { closeMenu, useMenu } from '../../store/menu';
import { useCallback, useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import type { QueryProblem, StageViewName } from '../../../runs/share/query';
import { keyFieldBox, maxKeyFieldWidth, hasKeyFieldCorner } from '../../../scene/diagram/controlCorners';
import type { Layout } from '../../../scene/diagram/layout';
import type { PlacementLayout } from '../../../scene/diagram/boxPlacement';
import { Sentence } from '../story/Sentence';
import { useRunState, useRunStores } from '../../ui/runStores';
import { AllowedActions } from '../act/AllowedActions';
import { StageEditControls } from '../gestures/StageEditControls';
import { MoveProgress } from '../gestures/MoveProgress';
import { ShareNotices } from '../share/ShareNotices';
import { NodeActions, SuggestedActionButton } from '../act/NodeActions';
import { UrlProblemNotices, ErrorBanner } from '../../ui/ErrorBanner';
import { useIsKillPending } from '../../ui/earlyKill';
import { PrerenderedPicture } from './PrerenderedPicture';
import { OutputLimitNotice } from './OutputLimitNotice';
import { Stage } from './Stage';
import { TourLink } from './TourLink';
import { UnsimulatedNotice } from './UnsimulatedNotice';
import { ErrorBoundary, lazyComponent } from '../../ui/lazyComponent';
import { SequenceView, ViewSwitch } from '../sequence';
import { beside, defaultPanelOf, useStore } from '../../store';
import { useLessonStepDisplay } from '../../store/lessonStepDisplay';
import { usualView, viewBeside } from '../../store/views';
import { KeyField } from '../key/KeyField';

const BeliefsBanner = lazyComponent(() => import('../details').then((module) => module.BeliefsBanner), null);

interface Props {
  /** Invalid values in the address, which count as not given. */
  readonly fallen: readonly QueryProblem[];
  /** The name of this world, if there are two. */
  readonly name?: ReactNode;
  /** What people may do in it: anything, nothing (the world beside the page's own), or some lines of a transcript. */
  readonly acts?: boolean | readonly string[];
  /** Messages and links can be selected, since the page has details to show. */
  readonly looks?: boolean;
  /** It has the field for a key. */
  readonly field?: boolean;
  /** Another view of the run, in the place of the ring. */
  readonly view?: ReactNode;
  /** What the stage draws, if the person has no choice. */
  readonly picture?: StageViewName;
  /** A figure's own, in place of those about a run that a person has brought. */
  readonly notices?: ReactNode;
  /** A figure stands at its end, so the sentence names what was lost. */
  readonly isEnd?: boolean;
}

const pageNotices = (
  <>
    <ShareNotices />
    <OutputLimitNotice />
  </>
);

const isSentinel = ({ role }: { readonly role: string }): boolean => role === 'sentinel';

/** A verdict and the beliefs of one process are drawn on the stage only. */
function useView({ view, looks = true }: Props): ReactNode {
  const isChosen = useStore(
    (state) => state.view === 'sequence' && state.verdict === null && state.as === null,
  );
  const isStoryHidden = useLessonStepDisplay((step) => step.isStoryHidden);
  return view ?? (isChosen && looks && !isStoryHidden ? <SequenceView looks /> : null);
}

/** A verdict is drawn on the ring only. */
function useStageView({ picture }: Props): StageViewName {
  const chosen = useStore(({ view }) => (view === 'sequence' ? null : view));
  const opened = useStore((state) => state.opened); // only the page's own store has it
  const usual = viewBeside(
    useStore(usualView),
    useRunState(({ run }) => usualView({ run, opened })),
  );
  return useRunState((state) => (state.verdict === null ? (picture ?? chosen ?? usual) : 'ring'));
}

/** A stage without the field may still leave room for it: to be level with the other world, or for the "+" below cards. */
function useHasControls(view: StageViewName, isBeside: boolean, acts: Props['acts']): boolean {
  const presenting = useStore((state) => state.presenting);
  return view === 'shards' ? !presenting && (isBeside || acts === true) : isBeside;
}

/** Lessons, figures and a pasted cluster's verdict have only the menus of nodes. */
function useHasMenus({ acts = true, looks = true }: Props): boolean {
  const isFree = useStore(
    ({ opened, verdict }) => defaultPanelOf(opened?.world) === 'story' && verdict === null,
  );
  return isFree && looks && acts === true;
}

const TargetMenu = lazyComponent(
  () => import('../menus/TargetMenu').then((module) => module.TargetMenu),
  null,
);

/** Another run or view has other things. */
function Menus() {
  const shown = useStore(({ run, view }) => `${run?.number} ${view}`);
  useEffect(() => closeMenu, [shown]);
  return useMenu((menu) => menu !== null) && <TargetMenu />;
}

/** The node whose menu is open. */
function usePressed() {
  const [pressed, press] = useState<string | null>(null);
  const close = useCallback(() => press(null), []);
  // A case has no menus. A press during it must not open one when it is solved.
  const onPress = useCallback(
    (name: string | null) =>
      press((old) => (old === name || useLessonStepDisplay.getState().isStoryHidden ? null : name)),
    [],
  );
  return { pressed, close, onPress };
}

/** Measured before the first layout, so that the ring does not shrink when the field gets a row. */
function useFirstWidth() {
  const [firstWidth, setFirstWidth] = useState(innerWidth);
  const measure = useCallback((scene: HTMLElement | null) => {
    if (scene) setFirstWidth(scene.clientWidth);
  }, []);
  return { firstWidth, measure };
}

/** The layout, with the field and its reply among what the red button should leave in sight. */
function withField(
  layout: Layout & Pick<PlacementLayout, 'shown'>,
  reply: number,
): Layout & Pick<PlacementLayout, 'shown'> {
  if (!hasKeyFieldCorner(layout)) return layout;
  const isRow = layout.hasFooter && reply > 0; // the reply stands beside the field
  const box = isRow
    ? keyFieldBox(layout, layout.width)
    : keyFieldBox(layout, maxKeyFieldWidth(layout), reply);
  return { ...layout, shown: [...(layout.shown ?? []), { node: null, box }] };
}

export function Scene(props: Props) {
  const { fallen, name, looks = true, field = false, notices, isEnd = false } = props;
  const view = useView(props);
  const shown = useStageView(props);
  const { isStoryHidden } = useLessonStepDisplay();
  const acts = view || isStoryHidden ? false : (props.acts ?? true);
  const [layout, setLayout] = useState<Layout | null>(null);
  const { firstWidth, measure } = useFirstWidth();
  const [reply, setReply] = useState(0);
  const { pressed, close, onPress } = usePressed();
  const isBeside = useRunStores() === beside;
  const isSeen = useRunState(({ as }) => as !== null);
  const isJudged = useRunState(({ verdict }) => verdict !== null);
  const isEmpty = useRunState(({ run, nodes }) => run?.config.lab === true && nodes.every(isSentinel));
  const isKillPending = useIsKillPending();
  const hasField = field && !isJudged && !isEmpty;
  const hasControls = useHasControls(shown, isBeside, acts) || hasField;
  const hasMenus = useHasMenus(props);
  const stage = { looks, hasMenus, name: shown, onPress, onLayout: setLayout, hasField: hasControls };
  const places = layout && hasField && pressed === null ? withField(layout, reply) : layout;
  return (
    <div
      ref={measure}
      className="scene"
      data-verdict={isJudged}
      data-field={hasField}
      data-narrow={view !== null || !hasKeyFieldCorner(layout ?? { width: firstWidth })}
    >
      {name}
      <ErrorBoundary>
        <Sentence isEnd={isEnd} />
      </ErrorBoundary>
      {/* There from the start, so that a screen reader announces what is added. */}
      <div className="trouble" role="status">
        <UrlProblemNotices fallen={fallen} />
        {notices ?? pageNotices}
        <ErrorBanner />
        <UnsimulatedNotice />
      </div>
      <div className="stage-frame" data-eyes={isSeen} tabIndex={-1}>
        {isSeen && <BeliefsBanner />}
        <ErrorBoundary>{view ?? (!isKillPending && <Stage {...stage} />)}</ErrorBoundary>
        {!isBeside && <PrerenderedPicture isLive={layout !== null || Boolean(view)} />}
        {acts === true && !isSeen && places && (
          <NodeActions layout={places} hasStory={looks} pressed={pressed} close={close} />
        )}
        {!isSeen && !isJudged && layout && <StageEditControls {...{ layout, acts, hasMenus }} />}
        {hasMenus && <Menus />}
        {view && looks && props.acts === undefined && <SuggestedActionButton layout={null} hasStory />}
        {typeof acts === 'object' && layout && (
          <AllowedActions layout={layout} lines={acts} pressed={pressed} />
        )}
      </div>
      {(acts === true || (isBeside && !view)) && !isJudged && layout && <MoveProgress layout={layout} />}
      {hasField && looks && !isSeen && !isStoryHidden && <ViewSwitch />}
      {hasField && <KeyField layout={view ? null : layout} hasTerminal={looks} onReply={setReply} />}
      {hasField && <TourLink />}
    </div>
  );
}
