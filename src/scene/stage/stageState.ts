// The state that the stage keeps from one input to the next: the layout, the featured request, moving
// messages and the last scene. Each update recomputes only what is out of date. While the run is paused, all
// of it follows from the input alone.
// Boundary: no DOM; the caller passes in wall time.
import { isSentinelName, isTrafficName } from '../../engine/names.ts';
import { arrowMessagesIn, publishArrowsIn } from '../diagram/arrowMessages.ts';
import type { ArrowMessage } from '../diagram/arrowMessages.ts';
import {
  advanceFeaturedRequest,
  hasOnlyErrors,
  haveRaysTimedOut,
  isUserRefusal,
  noFeaturedRequest,
} from '../diagram/featuredRequest.ts';
import type { FeaturedRequest } from '../diagram/featuredRequest.ts';
import { isVoting } from '../diagram/flights.ts';
import { fontSizesFor } from '../diagram/fontSizes.ts';
import type { MeasureText } from '../diagram/fontSizes.ts';
import type { StageInput } from '../diagram/input.ts';
import { MIN_NODES_FOR_FEW_LABELS } from '../diagram/layout.ts';
import type { Layout, SceneRequest, ViewLayoutRequest } from '../diagram/layout.ts';
import { createMessageAnimation, followArrows, updateMessageAnimation } from '../diagram/messageAnimation.ts';
import type { MessageAnimation } from '../diagram/messageAnimation.ts';
import { promotionArrowsIn } from '../diagram/promotion.ts';
import { isRedirectTheSubject, requestToDraw } from '../diagram/requestRays.ts';
import type { Scene } from '../diagram/shapes.ts';
import { arrowShapes } from '../signs/messageArrows.ts';
import type { ArrowShape } from '../signs/messageArrows.ts';
import { withStreamLabels } from '../signs/streamLabels.ts';
import { freezeStreams, streamShapes } from '../signs/traffic.ts';
import type { StreamCourse, StreamShape } from '../signs/traffic.ts';
import { withRawReply } from './rawReply.ts';
import type { StageView } from './view.ts';

export interface StageState<L extends Layout = Layout, S extends Scene<L> = Scene<L>> {
  readonly view: StageView<L, S>;
  readonly measure: MeasureText;
  readonly motion: MessageAnimation;
  readonly place: (request: ViewLayoutRequest) => L;
  size: { readonly width: number; readonly height: number };
  scene: S | null;
  /** The route of the request dots to each server, by name. The routes are cached until the scene changes. */
  readonly courses: Map<string, StreamCourse | null>;
  streams: readonly StreamShape[];
  arrows: readonly ArrowShape[];
  /** The input from which the scene was made. */
  drawn: StageInput | null;
  showcase: FeaturedRequest;
  /** Whether the rays of the featured request are hidden. */
  quiet: boolean;
  /** The wall time at which the last scene was made, in ms. */
  drawnAt: number;
  /** The wall time at which the last input came, in ms. */
  updatedAt: number;
}

export const createStageState = <L extends Layout, S extends Scene<L>>(
  size: StageState['size'],
  measure: MeasureText,
  view: StageView<L, S>,
): StageState<L, S> => ({
  view,
  measure,
  motion: createMessageAnimation(),
  place: view.createLayout(),
  size,
  scene: null,
  courses: new Map(),
  streams: [],
  arrows: [],
  drawn: null,
  showcase: noFeaturedRequest,
  quiet: false,
  drawnAt: 0,
  updatedAt: 0,
});

/**
 * The minimum wall time between two redraws when only metrics have changed, as offsets do with every write.
 */
const METRICS_THROTTLE_MS = 240;

/**
 * Replaces `METRICS_THROTTLE_MS` while a node shows a countdown. It is not used with many nodes, whose scene
 * is slow to make.
 */
const COUNTDOWN_THROTTLE_MS = 60;

const throttleMsFor = ({ nodes }: StageInput): number =>
  nodes.length < MIN_NODES_FOR_FEW_LABELS && nodes.some((node) => 'countdown' in node)
    ? COUNTDOWN_THROTTLE_MS
    : METRICS_THROTTLE_MS;

export const sameSettings = ({ settings: a }: StageInput, { settings: b }: StageInput): boolean =>
  a.theme === b.theme && a.heartbeats === b.heartbeats && a.reducedMotion === b.reducedMotion;

/**
 * Returns a string that changes with the counts of at-risk and lost writes. The page also shows these in a
 * counter, so their redraw is not throttled, and the two always agree.
 */
const countedPilesKey = ({ data }: StageInput): string => JSON.stringify([data?.atRisk, data?.lost]);

/**
 * Whether the scene must be made again, because the new input differs visibly from the one that was drawn.
 */
function needsNewScene({ drawn, drawnAt }: StageState, input: StageInput, wallMs: number): boolean {
  if (!drawn || !input.playing) return true;
  return (
    input.nodes !== drawn.nodes ||
    input.ring !== drawn.ring ||
    input.subject !== drawn.subject ||
    input.selection !== drawn.selection ||
    input.highlight.join() !== drawn.highlight.join() ||
    input.disputed !== drawn.disputed ||
    input.covered !== drawn.covered ||
    input.leastScale !== drawn.leastScale ||
    input.only !== drawn.only ||
    input.hasMesh !== drawn.hasMesh ||
    JSON.stringify(input.whatIf) !== JSON.stringify(drawn.whatIf) ||
    JSON.stringify(input.key) !== JSON.stringify(drawn.key) ||
    JSON.stringify(input.clientDetails) !== JSON.stringify(drawn.clientDetails) ||
    !sameSettings(input, drawn) ||
    input.texts !== drawn.texts ||
    input.cuts !== drawn.cuts ||
    !input.data !== !drawn.data ||
    input.data?.tiles !== drawn.data?.tiles ||
    input.data?.placement !== drawn.data?.placement ||
    input.draftKeys !== drawn.draftKeys ||
    input.showsRawReply !== drawn.showsRawReply ||
    input.pickedTile !== drawn.pickedTile ||
    (input.data !== drawn.data && countedPilesKey(input) !== countedPilesKey(drawn)) ||
    (input.metrics !== drawn.metrics && wallMs - drawnAt > throttleMsFor(input))
  );
}

function shouldHideRays({ showcase, quiet }: StageState, input: StageInput): boolean {
  const { shown } = showcase;
  // Among votes, the OK to CLUSTER FAILOVER would be mistaken for one.
  if (
    shown?.key === null &&
    input.nodes.some(({ sent }) => sent?.some(({ kind }) => kind === 'vote')) &&
    shown.hops.at(-1)?.answer === 'OK'
  )
    return true;
  if (!input.playing) return isVoting(input) && isTrafficName(shown?.client ?? '');
  // A sampled request stays on screen for seconds, during which its server may stop.
  const answeringServer = shown?.hops.findLast(({ answer }) => answer !== '')?.to;
  if (input.nodes.some(({ name, process }) => name === answeringServer && process !== 'up')) return true;
  if (isUserRefusal(showcase)) return isVoting(input);
  return isVoting(input) || haveRaysTimedOut(showcase) || (quiet && hasOnlyErrors(showcase));
}

interface StageUpdate<S> {
  readonly scene: S;
  /**
   * What must be redrawn: everything, only the client's request (which changes far more often than the rest),
   * only the view's moving shapes, or nothing.
   */
  readonly changed: 'all' | 'client' | 'moving' | 'nothing';
}

/** Brings the state up to date with a new input. Returns the scene, and which part of it must be redrawn. */
export function updateStageState<L extends Layout, S extends Scene<L>>(
  staging: StageState<L, S>,
  input: StageInput,
  wallMs: number,
): StageUpdate<S> {
  const { size, measure, view, motion, scene: before, showcase, quiet: wasQuiet, updatedAt } = staging;
  staging.updatedAt = wallMs;
  const elapsed = updatedAt === 0 ? 0 : Math.min(input.isLive ? Infinity : 250, wallMs - updatedAt);
  staging.showcase = input.whatIf ? noFeaturedRequest : advanceFeaturedRequest(showcase, input, elapsed);
  const exchange = requestToDraw(staging.showcase.shown, input);
  const lastExchange = requestToDraw(showcase.shown, input);
  const quiet = (staging.quiet = shouldHideRays(staging, input));
  const type = fontSizesFor(size.width, input.settings.theme);
  const layout = staging.place({ input, size, type, measure });
  const request = { input, layout, type: layout.type ?? type, exchange, quiet, measure };
  const hasRequestChanged = exchange !== lastExchange || (exchange !== null && quiet !== wasQuiet);
  let update: StageUpdate<S>;
  if (
    layout !== before?.layout ||
    exchange?.client !== lastExchange?.client ||
    (!view.request && hasRequestChanged) ||
    needsNewScene(staging, input, wallMs)
  ) {
    Object.assign(staging, { drawn: input, drawnAt: wallMs });
    update = { changed: 'all', scene: withRawReply(view.scene(request), request) };
  } else if (view.request && !input.whatIf && hasRequestChanged) {
    update = { changed: 'client', scene: withRawReply(view.request.scene(request, before), request) };
  } else {
    const moved = view.moving?.scene(request, before);
    update = moved ? { changed: 'moving', scene: moved } : { changed: 'nothing', scene: before };
  }
  if (update.scene !== before) staging.courses.clear();
  staging.scene = update.scene;
  const continuesLast = input.playing && layout === before?.layout && motion.generation === input.generation;
  updateMessageAnimation(motion, input, layout, update.scene.walls);
  placeSigns(staging, update, request, continuesLast);
  return update;
}

/** Whether the line of a cut link already says that no answer comes. Among cards and rows, both would take one lane. */
const isToldByCut = ({ kind, from, to }: ArrowMessage, { layout, walls }: Scene): boolean =>
  kind === 'noAnswer' &&
  !layout.geometry &&
  walls.some(({ kind: wall, names }) => wall === 'link' && names.includes(from) && names.includes(to));

/** Whether the sentinels are one group and all run, so that the arrow begins at no dead one, and no client asks them. */
const hasRoomForPromotion = ({ layout, rays, nodes }: Scene): boolean =>
  layout.groups?.length === 1 &&
  nodes.every(({ watch, process }) => !watch || process === 'up') &&
  !rays.some(({ server }) => isSentinelName(server));

/**
 * Updates the streams of request dots and the arrows of messages. `continuesLast` says that playback has gone
 * on from the previous picture with the same layout, so that dots and arrows may keep their positions.
 */
function placeSigns<L extends Layout, S extends Scene<L>>(
  staging: StageState<L, S>,
  { scene, changed }: StageUpdate<S>,
  { input, type, measure, exchange, quiet }: SceneRequest<L>,
  continuesLast: boolean,
): void {
  const { view, motion, courses } = staging;
  const letters = { type, measure };
  const courseTo = (server: string): StreamCourse | null => {
    if (!courses.has(server)) courses.set(server, view.streamTo(server, scene, letters));
    return courses.get(server) ?? null;
  };
  // The arrows of a redirect would be lost among the dots of the other requests.
  const streams = [
    ...(!quiet && isRedirectTheSubject(exchange, input) ? [] : streamShapes(input, type.facts, courseTo)),
    ...(view.ownStreams?.(scene, input, courseTo) ?? []),
  ];
  staging.streams = withStreamLabels(
    continuesLast && input.settings.reducedMotion ? freezeStreams(staging.streams, streams) : streams,
    { input, scene, ...letters, occupied: () => view.occupied(scene, letters) },
  );
  const { positions } = scene.layout;
  const messages = [
    ...arrowMessagesIn(input, motion.movers),
    ...publishArrowsIn(input, quiet ? null : exchange),
    ...(hasRoomForPromotion(scene) ? promotionArrowsIn(input) : []),
  ].filter(
    (message) => positions.has(message.from) && positions.has(message.to) && !isToldByCut(message, scene),
  );
  if (messages.length === 0) staging.arrows = [];
  else if (changed !== 'nothing' || messages.length !== staging.arrows.length) {
    const occupied = view.occupied(scene, letters);
    const before = continuesLast ? staging.arrows : [];
    staging.arrows = arrowShapes(messages, { scene, texts: input.texts, type, measure, occupied, before });
  }
  followArrows(motion, staging.arrows);
}
